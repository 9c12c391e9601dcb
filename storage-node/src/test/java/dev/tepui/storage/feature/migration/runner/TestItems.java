package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import java.util.List;
import java.util.Map;

/** A table whose key is the number {@code id}, and its items. */
final class TestItems {
    static final Table TABLE = new Table(
            7,
            "target-id",
            new TableDefinition(
                    "orders",
                    List.of(new TableDefinition.AttributeDefinition("id", TableDefinition.KeyType.N)),
                    List.of(new TableDefinition.KeyElement("id", TableDefinition.Role.HASH)),
                    List.of(),
                    List.of(),
                    TableDefinition.BillingMode.PAY_PER_REQUEST,
                    null,
                    TableDefinition.Options.NONE),
            Table.Status.ACTIVE,
            null,
            0);

    static final ItemKeys KEYS = ItemKeys.of(TABLE);

    private TestItems() {}

    static Item key(int id) {
        return new Item(Map.of("id", new AttributeValue.N(Numbers.parse(Integer.toString(id)))));
    }

    static Item item(int id, String value) {
        return new Item(Map.of("id", key(id).get("id"), "v", new AttributeValue.S(value)));
    }

    static int id(Item item) {
        return ((AttributeValue.N) item.get("id")).value().intValueExact();
    }
}
