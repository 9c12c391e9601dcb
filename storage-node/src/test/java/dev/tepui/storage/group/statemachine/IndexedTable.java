package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A test table with partition key {@code pk} (S), sort key {@code sk} (S) and four local secondary indexes: KEYS_ONLY
 * by {@code n} (N), INCLUDE {@code x} and {@code y} by {@code s} (S), ALL by {@code b} (B), and KEYS_ONLY by the
 * table's own sort key.
 */
public final class IndexedTable {
    /** Position of the index by {@code n}. */
    public static final int BY_NUMBER = 0;

    /** Position of the index by {@code s}. */
    public static final int BY_STRING = 1;

    /** Position of the index by {@code b}. */
    public static final int BY_BINARY = 2;

    /** Position of the index by {@code sk}. */
    public static final int BY_SORT_KEY = 3;

    private static final Projection KEYS_ONLY = new Projection(ProjectionType.KEYS_ONLY, List.of());

    private final Table table;
    private final LocalIndexes indexes;

    /** Creates the table with the given number. Its indexes take the next four numbers. */
    public IndexedTable(int number, long collectionMaxBytes) {
        TableDefinition definition = new TableDefinition(
                "indexed",
                List.of(
                        new AttributeDefinition("pk", KeyType.S),
                        new AttributeDefinition("sk", KeyType.S),
                        new AttributeDefinition("n", KeyType.N),
                        new AttributeDefinition("s", KeyType.S),
                        new AttributeDefinition("b", KeyType.B)),
                List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                List.of(
                        new LocalIndex("byNumber", "n", KEYS_ONLY),
                        new LocalIndex("byString", "s", new Projection(ProjectionType.INCLUDE, List.of("x", "y"))),
                        new LocalIndex("byBinary", "b", new Projection(ProjectionType.ALL, List.of())),
                        new LocalIndex("bySortKey", "sk", KEYS_ONLY)),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        table = new Table(number, "id", definition, Table.Status.ACTIVE, null, 0);
        indexes = LocalIndexes.of(table, collectionMaxBytes);
    }

    /** The index metadata that writes to this table carry. */
    public LocalIndexes indexes() {
        return indexes;
    }

    public int number() {
        return table.number();
    }

    /** The codec of the table's own key. */
    public KeyCodec codec() {
        return KeyCodec.of(table);
    }

    /** The codec of an index. */
    public KeyCodec codec(int position) {
        return KeyCodec.ofLocalIndex(table.number(), indexes.schema(position));
    }

    /** The number of an index. */
    public int number(int position) {
        return table.indexNumber(position);
    }

    /** How many table numbers the table and its indexes use. */
    public int numbers() {
        return Table.numbersTaken(table.definition());
    }

    /** Returns the storage key of an item, which must have the key attributes. */
    public ItemKey key(Map<String, AttributeValue> item) {
        return ItemKey.of(table.number(), KeyCodec.of(table).encode(item));
    }

    /** Returns an unconditional write without return values. */
    public ItemWrite write(Map<String, AttributeValue> item) {
        return new ItemWrite(key(item), null, ItemWrite.Returns.NOTHING, indexes);
    }

    public Command put(Map<String, AttributeValue> item) {
        return new Command.PutItem(write(item), encoded(item));
    }

    public Command delete(Map<String, AttributeValue> key) {
        return new Command.DeleteItem(write(key));
    }

    /** An item in the value encoding. */
    public static Bytes encoded(Map<String, AttributeValue> item) {
        return new Bytes(ItemCodec.encode(new Item(item)));
    }

    /**
     * Builds an item from names and values: numbers become N, strings S, arrays B.
     *
     * @param attributes alternating names and values
     */
    public static Map<String, AttributeValue> item(Object... attributes) {
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        for (int i = 0; i < attributes.length; i += 2) {
            item.put(
                    (String) attributes[i],
                    switch (attributes[i + 1]) {
                        case Integer number ->
                            new AttributeValue.N(BigDecimal.valueOf(number).stripTrailingZeros());
                        case String text -> new AttributeValue.S(text);
                        case byte[] bytes -> new AttributeValue.B(new Bytes(bytes));
                        default -> (AttributeValue) attributes[i + 1];
                    });
        }
        return item;
    }
}
