package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table and its changes, for the tests of Kafka sinks. */
final class Orders {
    static final Table TABLE = new Table(
            3,
            "b5a3c9d2-4e0c-4a9b-9f54-1a2b3c4d5e6f",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("pk", KeyType.S), new AttributeDefinition("sk", KeyType.N)),
                    List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE),
            Table.Status.ACTIVE,
            null,
            1);

    private Orders() {}

    static Kafka target(Kafka.Format format) {
        return new Kafka(List.of("127.0.0.1:9092"), "orders", format, Kafka.Compression.NONE, "orders-failed");
    }

    /** Returns a modifiable item whose attributes are not in key order. */
    static Map<String, AttributeValue> item(String sortKey, String state) {
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        item.put("state", new AttributeValue.S(state));
        item.put("sk", new AttributeValue.N(Numbers.parse(sortKey)));
        item.put("pk", new AttributeValue.S("Zoë \"Z\""));
        return item;
    }

    /** Returns the change between two images, of which one may be null. */
    static Change change(
            long index, Change.Cause cause, Map<String, AttributeValue> before, Map<String, AttributeValue> after) {
        KeyCodec.Key key = KeyCodec.of(TABLE).encode(before == null ? after : before);
        Change.Kind kind =
                before == null ? Change.Kind.INSERT : after == null ? Change.Kind.REMOVE : Change.Kind.MODIFY;
        return new Change(
                new Position(index, 0),
                1_764_000_000_125L + index,
                kind,
                cause,
                key.hash(),
                key.bytes(),
                stored(before),
                stored(after),
                0);
    }

    private static Bytes stored(Map<String, AttributeValue> itemOrNull) {
        return itemOrNull == null ? null : new Bytes(ItemCodec.encode(new Item(itemOrNull)));
    }
}
