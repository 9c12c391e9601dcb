package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import java.util.Map;

/** A compiled PartiQL statement with its parameters bound, not yet resolved against the table's key schema. */
public sealed interface Statement {
    /** DynamoDB's message for EXISTS or another condition outside a transaction. */
    String EXISTS_ALONE = "EXISTS can only be used in ExecuteTransaction write requests.";

    /** The table as the statement names it; not validated. */
    String table();

    /** Whether the statement is read-only. */
    default boolean isRead() {
        return this instanceof Select;
    }

    /**
     * A SELECT, which reads items.
     *
     * @param index a secondary index of the table, or null
     * @param columns null for all attributes
     * @param where null if there is no WHERE clause
     * @param order may be empty
     */
    record Select(String table, String index, List<Column> columns, Condition where, List<Ordering> order)
            implements Statement {}

    /**
     * A selected path of an item.
     *
     * @param name its name in the response: the path's last name, followed by any list indexes
     */
    record Column(String name, Operand.Path path) {}

    /** An attribute to sort by. */
    record Ordering(String attribute, boolean descending) {}

    /** An INSERT, which stores a new item. */
    record Insert(String table, Map<String, AttributeValue> item) implements Statement {}

    /** An UPDATE of an item. {@code where} is null if there is no WHERE clause. */
    record Change(String table, Update update, Condition where, Returning returning) implements Statement {}

    /** A DELETE of an item. {@code where} is null if there is no WHERE clause. */
    record Delete(String table, Condition where, Returning returning) implements Statement {}

    /** An EXISTS check, which makes a transaction require an item that satisfies the condition. */
    record Exists(Select select) implements Statement {
        @Override
        public String table() {
            return select.table();
        }
    }

    /** The RETURNING clause: what a write returns of its item. */
    enum Returning {
        /** Nothing. */
        NOTHING,
        /** The whole item before the write. */
        ALL_OLD,
        /** The modified attributes before the write. */
        MODIFIED_OLD,
        /** The whole item after the write. */
        ALL_NEW,
        /** The modified attributes after the write. */
        MODIFIED_NEW
    }
}
