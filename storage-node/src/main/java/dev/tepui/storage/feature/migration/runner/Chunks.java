package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Cuts lists into requests of a bounded size. Pure. */
final class Chunks {
    /** Source: the limit of BatchGetItem. */
    private static final int READ_KEYS_MAX = 100;

    private static final int READ_BYTES_MAX = 1 << 20;

    private Chunks() {}

    /** Cuts items or keys for reads. {@code bytes} estimates the size of the item that each read returns. */
    static <T> List<List<T>> forReads(List<T> all, ToLongFunction<T> bytes) {
        return of(all, bytes, READ_KEYS_MAX, READ_BYTES_MAX);
    }

    /** Cuts changes for reads of their items. */
    static List<List<SourceChange>> ofChanges(List<SourceChange> changes) {
        return forReads(changes, change -> sizeOf(change.newImage() == null ? change.key() : change.newImage()));
    }

    /** Each chunk ends with the element that reaches a limit. */
    static <T> List<List<T>> of(List<T> all, ToLongFunction<T> bytes, int countMax, long bytesMax) {
        List<List<T>> chunks = new ArrayList<>();
        int start = 0;
        long sum = 0;
        for (int end = 1; end <= all.size(); end++) {
            sum += bytes.applyAsLong(all.get(end - 1));
            if (sum >= bytesMax || end - start >= countMax || end == all.size()) {
                chunks.add(all.subList(start, end));
                start = end;
                sum = 0;
            }
        }
        return chunks;
    }

    static long sizeOf(Item item) {
        return ItemSize.of(item, ItemRules.SERVICE);
    }
}
