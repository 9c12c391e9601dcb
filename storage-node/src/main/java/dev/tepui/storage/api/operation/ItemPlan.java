package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.VectorKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The items and attributes that an operation is about to read or write, as policies see them. A plan is built only from
 * what is executed (commands, encoded keys, key conditions and projections) and never from the request, so the
 * authorizer and the executor cannot interpret a request differently.
 *
 * @param table the version of the table that the operation has compiled the request for
 * @param index the secondary index that is read, or null
 * @param partitionKeys each with the values of its attributes; empty if the plan can reach every partition
 * @param attributes every attribute that the plan reads, compares or writes by name. Includes the keys of the table and
 *     the index, which pagination tokens and the order of the results reveal
 * @param returned the effective {@code Select} of a read or {@code ReturnValues} of a write; null if a write returns
 *     nothing
 */
public record ItemPlan(
        Kind kind,
        Table table,
        String index,
        List<List<AttributeValue>> partitionKeys,
        Set<String> attributes,
        String returned) {
    /** What the plan does to its items. */
    public enum Kind {
        /** Reads them. */
        READ,
        /** Evaluates a condition on them. */
        CHECK,
        /** Stores them. */
        PUT,
        /** Updates them. */
        UPDATE,
        /** Deletes them. */
        DELETE
    }

    /** The same plan on a later version of its table, whose policy may differ. */
    public ItemPlan on(TableAccess current) {
        return new ItemPlan(kind, current.table(), index, partitionKeys, attributes, returned);
    }

    /** The plan to read items by key. */
    public static ItemPlan ofReads(TableAccess table, List<ItemKey> keys, ReadOptions options) {
        Set<String> attributes = keyAttributes(table);
        Projection projection = options.projection();
        if (projection != null) {
            add(attributes, projection.paths());
        }
        Selection.Kind select = projection == null ? Selection.Kind.ALL_ATTRIBUTES : Selection.Kind.SPECIFIC_ATTRIBUTES;
        List<List<AttributeValue>> partitions =
                keys.stream().map(key -> partitionOf(table, key)).toList();
        return new ItemPlan(Kind.READ, table.table(), null, partitions, attributes, select.name());
    }

    /** The plan to read a page from these partitions of a table or index, or from all if the list is empty. */
    public static ItemPlan ofPage(IndexAccess index, List<List<AttributeValue>> partitions, PageRequest page) {
        Set<String> attributes = new LinkedHashSet<>(index.keyAttributeNames());
        add(attributes, page.filter().paths());
        add(attributes, page.selection().paths());
        return new ItemPlan(
                Kind.READ,
                index.table().table(),
                index.name(),
                partitions,
                attributes,
                page.selection().kind().name());
    }

    /** The plan of a Scan without parameters, of the table or of a global secondary index. */
    public static ItemPlan ofFullScan(Table table, String indexOrNull) {
        Set<String> attributes = new LinkedHashSet<>();
        if (indexOrNull != null) {
            attributes.addAll(
                    table.consumers().indexes().find(indexOrNull).definition().definedAttributes());
        }
        table.definition().keySchema().forEach(element -> attributes.add(element.attribute()));
        Selection.Kind select =
                indexOrNull == null ? Selection.Kind.ALL_ATTRIBUTES : Selection.Kind.ALL_PROJECTED_ATTRIBUTES;
        return new ItemPlan(Kind.READ, table, indexOrNull, List.of(), attributes, select.name());
    }

    /** The plan of a vector search. The vector counts as a key of its index, because scores reveal it. */
    public static ItemPlan ofSearch(
            TableAccess table, IndexSchema index, SearchConditions.Scope scope, Projection projectionOrNull) {
        VectorKey vector = index.vector();
        AttributeValue hash = scope.hash();
        Set<String> attributes = keyAttributes(table);
        attributes.add(vector.attribute());
        if (hash != null) {
            attributes.add(index.partition().getFirst().name());
        }
        add(attributes, scope.rest());
        if (projectionOrNull != null) {
            add(attributes, projectionOrNull.paths());
        }
        Selection.Kind select =
                projectionOrNull == null ? Selection.Kind.ALL_PROJECTED_ATTRIBUTES : Selection.Kind.SPECIFIC_ATTRIBUTES;
        List<List<AttributeValue>> partitions = hash == null ? List.of() : List.of(List.of(hash));
        return new ItemPlan(Kind.READ, table.table(), vector.index(), partitions, attributes, select.name());
    }

    /** The plan to execute one command and to return {@code returnValues} of its item. */
    public static ItemPlan ofWrite(TableAccess table, Command.OfItem command, ReturnValues returnValues) {
        return ofWrites(table, List.of(command), returned(command.write().returns(), returnValues));
    }

    /** The plan to execute the commands of a batch on one table, which return nothing. */
    public static ItemPlan ofBatch(TableAccess table, List<Command.OfItem> commands) {
        return ofWrites(table, commands, null);
    }

    private static ItemPlan ofWrites(TableAccess table, List<Command.OfItem> commands, String returned) {
        Set<String> attributes = keyAttributes(table);
        List<List<AttributeValue>> partitions = new ArrayList<>();
        for (Command.OfItem command : commands) {
            partitions.add(partitionOf(table, command.write().key()));
            add(attributes, command.write().condition());
            if (command instanceof Command.PutItem put) {
                attributes.addAll(
                        ItemCodec.decode(put.item().array()).attributes().keySet());
            } else if (command instanceof Command.UpdateItem update) {
                add(attributes, Paths.of(update.update()));
            }
        }
        return new ItemPlan(kindOf(commands.getFirst()), table.table(), null, partitions, attributes, returned);
    }

    private static Kind kindOf(Command.OfItem command) {
        return switch (command) {
            case Command.CheckItem ignored -> Kind.CHECK;
            case Command.PutItem ignored -> Kind.PUT;
            case Command.UpdateItem ignored -> Kind.UPDATE;
            case Command.DeleteItem ignored -> Kind.DELETE;
        };
    }

    /** A failed condition that returns the item counts as ALL_OLD. */
    private static String returned(ItemWrite.Returns returns, ReturnValues returnValues) {
        if (returns.itemOnFailure()) {
            return "ALL_OLD";
        }
        if (!returns.oldItem() && !returns.newItem()) {
            return null;
        }
        return (returnValues.parts() == null ? "ALL_" : "UPDATED_") + (returns.oldItem() ? "OLD" : "NEW");
    }

    private static List<AttributeValue> partitionOf(TableAccess table, ItemKey key) {
        Bytes position = new KeyCodec.Key(key.hash(), key.key()).position();
        return List.of(table.codec().decode(position).get(table.definition().hashAttribute()));
    }

    private static Set<String> keyAttributes(TableAccess table) {
        return new LinkedHashSet<>(table.index(null).keyAttributeNames());
    }

    private static void add(Set<String> attributes, Condition conditionOrNull) {
        if (conditionOrNull != null) {
            add(attributes, Paths.of(conditionOrNull));
        }
    }

    private static void add(Set<String> attributes, List<Operand.Path> paths) {
        paths.stream().map(Operand.Path::attribute).filter(Objects::nonNull).forEach(attributes::add);
    }
}
