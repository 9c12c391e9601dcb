package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.KeyCondition;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.SortCondition;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.key.KeyRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The source that a Query or Scan reads: a table in primary key order, or one of its secondary indexes. Immutable;
 * created once per catalogue version.
 */
public final class IndexAccess {
    private static final String INVALID_START = "The provided starting key is invalid";

    /** The kind of source. */
    public enum Kind {
        /** The table itself. */
        TABLE,
        /** A local secondary index. It never lags its table, whose items are stored with it. */
        LOCAL,
        /** A global secondary index. It lags its table briefly, and a read sees only its projected attributes. */
        GLOBAL
    }

    private final TableAccess table;
    private final Kind kind;
    private final String name;
    private final IndexSchema schema;
    private final KeyCodec codec;
    private final Keys keys;
    private final Set<String> keyAttributes = new LinkedHashSet<>();

    /** {@code name} is null for the table itself. */
    private IndexAccess(TableAccess table, Kind kind, String name, IndexSchema schema, KeyCodec codec) {
        this.table = table;
        this.kind = kind;
        this.name = name;
        this.schema = schema;
        this.codec = codec;
        this.keys = new Keys(keyAttributes(schema.partition()), keyAttributes(schema.sort()));
        // An index may have the table's own keys.
        Stream.of(schema.partition(), schema.sort(), schema.tableKey())
                .flatMap(List::stream)
                .forEach(attribute -> keyAttributes.add(attribute.name()));
    }

    /** The table itself. */
    static IndexAccess ofTable(TableAccess table) {
        TableDefinition definition = table.definition();
        List<AttributeDefinition> key = definition.keySchema().stream()
                .map(element -> new AttributeDefinition(element.attribute(), definition.typeOf(element.attribute())))
                .toList();
        IndexSchema schema = new IndexSchema(
                table.table().number(),
                key.subList(0, 1),
                key.subList(1, key.size()),
                List.of(),
                new Projection(ProjectionType.ALL, List.of()));
        return new IndexAccess(table, Kind.TABLE, null, schema, table.codec());
    }

    /** The table's local secondary index at a zero-based position. */
    static IndexAccess ofLocalIndex(TableAccess table, LocalIndexes indexes, int position) {
        IndexSchema schema = indexes.schema(position);
        return new IndexAccess(
                table,
                Kind.LOCAL,
                table.definition().localIndexes().get(position).name(),
                schema,
                KeyCodec.ofLocalIndex(table.table().hashSeed(), schema));
    }

    /** A global secondary index of the table. */
    static IndexAccess ofGlobalIndex(TableAccess table, String name, IndexSchema schema) {
        return new IndexAccess(table, Kind.GLOBAL, name, schema, KeyCodec.ofGlobalIndex(schema));
    }

    private List<KeyAttribute> keyAttributes(List<AttributeDefinition> attributes) {
        return attributes.stream()
                .map(attribute ->
                        new KeyAttribute(attribute.name(), attribute.type().name(), name))
                .toList();
    }

    /** The table that is read, or that the index belongs to. */
    public TableAccess table() {
        return table;
    }

    public Kind kind() {
        return kind;
    }

    /** The index's name; null for the table itself. */
    public String name() {
        return name;
    }

    /**
     * The name of the global secondary index that reads are charged to; null for the table, whose capacity its local
     * indexes share.
     */
    public String capacityOf() {
        return kind == Kind.GLOBAL ? name : null;
    }

    /** The encoded partition key, or null if Contributor Insights does not count the keys of this source. */
    public Bytes countedKey(List<AttributeValue> partition) {
        return table.admission().countsKeys(capacityOf()) ? codec.encodePartition(partition) : null;
    }

    /** Attributes the units of a read to the partition that contains its range, if Contributor Insights is enabled. */
    public void countRead(KeyCodec.Range range, double units) {
        if (table.admission().countsKeys(capacityOf())) {
            table.admission()
                    .countAccess(capacityOf(), KeyCodec.Key.at(range.from()).bytes(), units);
        }
    }

    /** The prefix of the keys. */
    public int number() {
        return schema.number();
    }

    public KeyCodec codec() {
        return codec;
    }

    /** The key attributes that key conditions refer to. */
    public Keys keys() {
        return keys;
    }

    /** The key attributes of the index and of its table. */
    Set<String> keyAttributeNames() {
        return Collections.unmodifiableSet(keyAttributes);
    }

    /** Whether a partition contains at most one item. */
    public boolean hasSingleItems() {
        return kind == Kind.TABLE && keys.sort().isEmpty();
    }

    /** Whether all attributes are projected. */
    boolean projectsAll() {
        return schema.projection().type() == ProjectionType.ALL;
    }

    /** Whether an attribute is projected. */
    boolean projects(String attribute) {
        return schema.projects(attribute);
    }

    /** The exception for a replica that no longer knows this table or index. */
    public TableLookup.OutdatedException gone() {
        return new TableLookup.OutdatedException(
                kind == Kind.GLOBAL ? TableAccess.noSuchIndex(name) : ApiError.tableNotFound());
    }

    /** Rejects values of a key condition that are too large for a key. */
    public void checkSizes(KeyCondition condition) {
        KeyRules.checkLengths(Role.HASH, condition.partition());
        List<AttributeValue> all = new ArrayList<>(condition.leadingSort());
        KeyRules.checkLengths(Role.RANGE, all);
        for (AttributeValue value : condition.sortValues()) {
            all.add(value);
            KeyRules.checkLengths(Role.RANGE, all);
            all.removeLast();
        }
    }

    /** The range of positions that a key condition selects. */
    public KeyCodec.Range range(KeyCondition condition) {
        List<AttributeValue> leading = new ArrayList<>(condition.partition());
        leading.addAll(condition.leadingSort());
        return codec.range(leading, condition.sort());
    }

    /** The range of positions of the partition that a key condition specifies. */
    public KeyCodec.Range partition(KeyCondition condition) {
        return codec.range(condition.partition(), new SortCondition.Any());
    }

    /** The position of an ExclusiveStartKey, which has the key attributes of the table and the index. */
    public KeyCodec.Key startPosition(Map<String, AttributeValue> start) {
        if (kind != Kind.TABLE && !start.keySet().equals(keyAttributes)) {
            throw ApiError.validation(INVALID_START);
        }
        try {
            KeyCodec.Key key = table.positionOf(kind == Kind.TABLE ? start : table.keyAttributes(start));
            if (kind == Kind.TABLE) {
                return key;
            }
            checkStart(Role.HASH, keys.partition(), start);
            checkStart(Role.RANGE, keys.sort(), start);
            return codec.encode(start);
        } catch (ApiError | ExpressionException e) {
            throw ApiError.validation(INVALID_START + ": " + e.getMessage());
        }
    }

    private static void checkStart(Role role, List<KeyAttribute> attributes, Map<String, AttributeValue> start) {
        attributes.forEach(attribute -> KeyCondition.checkValue(start.get(attribute.name()), attribute));
        KeyRules.checkLengths(
                role,
                attributes.stream()
                        .map(attribute -> start.get(attribute.name()))
                        .toList());
    }

    /** The key attributes of the table and the index at a position (hash and key). */
    public Map<String, AttributeValue> keyAt(Bytes position) {
        return codec.decode(position);
    }

    /** An item's key attributes for the table and the index. */
    public Map<String, AttributeValue> keyOf(Map<String, AttributeValue> item) {
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        for (String attribute : keyAttributes) {
            key.put(attribute, item.get(attribute));
        }
        return key;
    }
}
