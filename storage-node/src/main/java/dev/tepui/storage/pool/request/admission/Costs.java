package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.task.Pacer;

/** Estimates work in microseconds of CPU time on one member. Only the ratios matter for fairness. Pure. */
public final class Costs {
    /** The highest cost of a request whose latency is mostly delay, and not its own work. */
    public static final long SMALL = 250;

    /** A read from the disk that applying waits for, and with it the writes of other tables. */
    static final long DISK_READ = 300;

    private static final long READ = 25;
    private static final long READ_ITEM = 5;
    private static final int READ_BYTES_PER_MICRO = 250;
    private static final long HIT = 15;
    private static final int SENT_BYTES_PER_MICRO = 1_500;
    private static final long LOG_ENTRY = 100;
    private static final long WRITTEN_ITEM = 30;

    /** About the largest item whose write is {@link #SMALL}. */
    private static final long SMALL_ITEM_BYTES = 12 << 10;

    private static final int LARGE_ITEM_SURCHARGE = 4;

    private Costs() {}

    /** The cost of one request that reads items. */
    public static long ofRead(int items, long bytes) {
        return READ + READ_ITEM * items + bytes / READ_BYTES_PER_MICRO;
    }

    /** The cost of sending a cached response. */
    public static long ofHit(long bytes) {
        return HIT + bytes / SENT_BYTES_PER_MICRO;
    }

    /** The cost of one more item in a scan. */
    public static long ofScannedItem(long bytes) {
        return ofRead(1, bytes) - READ;
    }

    /** The cost of one log entry that writes items. */
    public static long ofWrite(int items, long bytes) {
        return LOG_ENTRY + WRITTEN_ITEM * items + ofBytes(bytes);
    }

    /** Large items cost more than their CPU time, because other tables wait while they are sent and synced. */
    static long ofClientWrite(int items, long bytes) {
        return ofWrite(items, bytes) + LARGE_ITEM_SURCHARGE * ofBytes(Math.max(0, bytes - SMALL_ITEM_BYTES * items));
    }

    /** The cost of writing bytes to a file. */
    public static long ofBytes(long bytes) {
        return bytes / Pacer.BYTES_PER_MICRO;
    }

    /** The size of the items in a reply. */
    public static long bytesOf(ReadReply reply) {
        return switch (reply) {
            case ReadReply.ItemIs(var item) -> item == null ? 0 : item.array().length;
            case ReadReply.ItemsAre found ->
                found.items().stream()
                        .mapToLong(item -> item == null ? 0 : item.array().length)
                        .sum();
            case ReadReply.Page page -> page.scannedBytes();
            case ReadReply.ChangesAre page -> page.imageBytes();
            case ReadReply.VectorsAre(var found) ->
                found.stream().mapToLong(one -> one.entry().array().length).sum();
            default -> 0;
        };
    }
}
