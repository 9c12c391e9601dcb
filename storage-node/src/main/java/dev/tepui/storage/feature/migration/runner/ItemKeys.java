package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts between items and their positions in the target, which identify them. Immutable. Pure. */
record ItemKeys(KeyCodec codec) {
    static ItemKeys of(Table table) {
        return new ItemKeys(KeyCodec.of(table));
    }

    Bytes position(Item item) {
        try {
            return codec.encode(item.attributes()).position();
        } catch (IllegalArgumentException mistyped) {
            throw new MigrationException(
                    Problems.INVALID_ITEM,
                    "An item does not have the table's key attributes. Check spec.migration.copy.export.");
        }
    }

    Item key(Bytes position) {
        return new Item(codec.decode(position));
    }

    Map<Bytes, Item> byPosition(List<Item> items) {
        return items.stream().collect(Collectors.toMap(this::position, item -> item));
    }
}
