package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import java.nio.charset.StandardCharsets;

/** Simulates a large archive backlog: a small change that contains {@link #TEXT} counts as many bytes on disk. */
public final class Ballast {
    public static final String TEXT = "simulated ballast";

    /** A backlog limit that one such change exceeds, and that the workloads never reach otherwise. */
    public static final long LIMIT_BYTES = 100 << 20;

    private static final int CHANGE_MAX_BYTES = 1_000;

    private Ballast() {}

    /** Returns the bytes that a range has in addition to its real size. */
    static long bytes(Store store, Store.Range range) {
        if (range.family() != Family.CHANGES) {
            return 0;
        }
        try (Cursor cursor = store.scan(range.family(), range.from(), range.to(), true)) {
            while (cursor.next()) {
                byte[] value = cursor.value();
                if (value.length <= CHANGE_MAX_BYTES && new String(value, StandardCharsets.ISO_8859_1).contains(TEXT)) {
                    return LIMIT_BYTES;
                }
            }
        }
        return 0;
    }
}
