package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.task.TokenBucket;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Reads a source table within a limit of read capacity units per second. The cost of a read is known only afterwards,
 * so an estimate is charged in advance, and pages are sized to cost a fraction of a second. Thread-safe. Blocking.
 */
final class SourceReader {
    /** Unused units accumulate for this long, which makes up for the pause of a checkpoint. */
    private static final long BURST_MILLIS = 250;

    /** Applies if the user sets no limit, so that a migration does not starve the application. */
    static final long DEFAULT_UNITS_PER_SECOND = 1_000;

    /** The cost of a full page of 1 MB. */
    private static final double PAGE_UNITS_MAX = 256;

    /** The cost of an item of 400 KB, which is assumed until a page has shown the real cost. */
    private static final double ITEM_UNITS_MAX = 100;

    /** Tiny items take far more heap than bytes. */
    private static final int PAGE_ITEMS_MAX = 5_000;

    /** Receives a page while the node's memory for it is reserved. */
    interface PageHandler<T> {
        /** {@code sequence} was taken before the read. */
        T handle(List<Item> items, Segment next, long sequence) throws InterruptedException;
    }

    /** Receives the items that exist of some keys. */
    interface ItemsHandler<T> {
        /** {@code sequence} was taken before the read. */
        T handle(List<Item> items, long sequence) throws InterruptedException;
    }

    private final SourceTable source;
    private final BackgroundRunner runner;
    private final PagePermits permits;
    private final LongSupplier sequences;
    private final double unitsPerSecond;
    private final TokenBucket limiter;
    private double unitsPerItem = ITEM_UNITS_MAX;

    /** {@code unitsPerSecond} is 0 for the default. */
    SourceReader(
            SourceTable source,
            BackgroundRunner runner,
            PagePermits permits,
            LongSupplier sequences,
            long unitsPerSecond) {
        this.source = source;
        this.runner = runner;
        this.permits = permits;
        this.sequences = sequences;
        this.unitsPerSecond = unitsPerSecond == 0 ? DEFAULT_UNITS_PER_SECOND : unitsPerSecond;
        this.limiter = TokenBucket.empty(BURST_MILLIS, runner.nowMillis());
    }

    /** Reads the next page of a segment. */
    <T> T scan(int segment, int segments, Segment at, PageHandler<T> handler) throws InterruptedException {
        double pageUnits = Math.clamp(unitsPerSecond / segments, 1, PAGE_UNITS_MAX);
        Item after = at.cursor() == null ? null : ItemCodec.decode(at.cursor().array());
        return read(pageUnits, sequence -> {
            SourceTable.Page page = source.scan(segment, segments, after, itemsFor(pageUnits));
            charge(page.capacityUnits() - pageUnits);
            learn(page);
            Bytes next = page.lastKey() == null ? null : new Bytes(ItemCodec.encode(page.lastKey()));
            return handler.handle(page.items(), at.after(next, page.items().size()), sequence);
        });
    }

    /** Reads some distinct keys. */
    <T> T get(List<Item> keys, ItemsHandler<T> handler) throws InterruptedException {
        return read(keys.size(), sequence -> {
            SourceTable.Page page = source.get(keys);
            charge(Math.max(0, page.capacityUnits() - keys.size()));
            return handler.handle(page.items(), sequence);
        });
    }

    private interface Request<T> {
        T send(long sequence) throws InterruptedException;
    }

    private <T> T read(double estimatedUnits, Request<T> request) throws InterruptedException {
        for (long millis = reserve(estimatedUnits); millis > 0; millis = reserve(estimatedUnits)) {
            // Refunds of estimates can end the wait early.
            runner.pause(Math.min(millis, 100));
        }
        return permits.with(() -> request.send(sequences.getAsLong()));
    }

    /** Returns 0 after charging the units, or how long to wait. */
    private synchronized long reserve(double units) {
        long millis = limiter.waitMillis(unitsPerSecond, runner.nowMillis());
        if (millis == 0) {
            limiter.take(units);
        }
        return millis;
    }

    private synchronized void charge(double units) {
        limiter.take(units);
    }

    private synchronized int itemsFor(double units) {
        return (int) Math.clamp(units / unitsPerItem, 1, PAGE_ITEMS_MAX);
    }

    private synchronized void learn(SourceTable.Page page) {
        if (!page.items().isEmpty()) {
            long bytes = page.items().stream().mapToLong(Chunks::sizeOf).sum();
            unitsPerItem = bytes / 4_096.0 / page.items().size();
        }
    }
}
