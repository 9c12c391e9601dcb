package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionEvaluator;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.KeyClauses;
import dev.tepui.storage.model.expression.KeyCondition;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.expression.ProjectionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/**
 * The parsed FilterSpecification of an export. A component is null if the specification lacks its expression. Pure.
 *
 * @param keys selects the key range that is read
 * @param condition selects among the items in that range
 * @param projection selects the attributes that are written
 */
public record ExportFilter(KeyClauses keys, Condition condition, Projection projection) {
    /** The member of the request and of the export's description. */
    public static final String MEMBER = "FilterSpecification";

    private static final ExportFilter NONE = new ExportFilter(null, null, null);

    /**
     * Parses the filter of an ExportTableToPointInTime request, in the order of Query.
     *
     * @throws dev.tepui.storage.model.expression.ExpressionException with DynamoDB's text
     */
    public static ExportFilter of(Structure request) {
        Structure specification = request.structure(MEMBER);
        if (specification == null) {
            return NONE;
        }
        Substitutions substitutions = new Substitutions(
                specification.strings("ExpressionAttributeNames"),
                RequestReader.attributes(specification, specification.shape().require("ExpressionAttributeValues")));
        Condition keys = condition(specification, "KeyConditionExpression", substitutions);
        String projection = specification.string("ProjectionExpression");
        ExportFilter filter = new ExportFilter(
                keys == null ? null : KeyClauses.of(keys),
                condition(specification, "FilterExpression", substitutions),
                projection == null ? null : ProjectionParser.parse(projection, substitutions));
        substitutions.checkAllUsed();
        return filter;
    }

    private static Condition condition(Structure specification, String member, Substitutions substitutions) {
        String text = specification.string(member);
        return text == null ? null : ConditionParser.parse(member, text, substitutions);
    }

    /** The positions that the key condition selects. The filter must have one. */
    public KeyCodec.Range range(Table table) {
        TableDefinition definition = table.definition();
        List<KeyAttribute> key = definition.keySchema().stream()
                .map(TableDefinition.KeyElement::attribute)
                .map(name -> new KeyAttribute(name, definition.typeOf(name).name(), null))
                .toList();
        KeyCondition wanted = keys.on(new KeyCondition.Keys(key.subList(0, 1), key.subList(1, key.size())));
        return KeyCodec.of(table).range(wanted.partition(), wanted.sort());
    }

    /** Whether the condition holds for an item in the value encoding. */
    public boolean accepts(Bytes item) {
        return condition == null
                || ConditionEvaluator.holds(
                        condition, ItemCodec.decode(item.array()).attributes());
    }

    /** The projected attributes of an item, possibly none, in the value encoding. Null for null. */
    public Bytes project(Bytes itemOrNull) {
        if (projection == null || itemOrNull == null) {
            return itemOrNull;
        }
        Item item = ItemCodec.decode(itemOrNull.array());
        return new Bytes(ItemCodec.encode(new Item(projection.applyTo(item.attributes()))));
    }
}
