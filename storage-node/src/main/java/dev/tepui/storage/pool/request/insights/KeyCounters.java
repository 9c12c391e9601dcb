package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Holds this member's counters, one for each table and index that has Contributor Insights enabled. Thread-safe. */
public final class KeyCounters {
    /** The memory that the sketches of all tables and indexes share. */
    private static final int SKETCHES_MAX_BYTES = 16 << 20;

    /** The smallest sketch, whose highest counts still have room for a key of the maximum size. */
    private static final int SKETCH_MIN_BYTES = 20 << 10;

    /**
     * Identifies a counter on every member. A changed setting starts a new counter.
     *
     * @param number the number of the table or index
     */
    record Id(int number, long changedAtMillis) {
        /** Returns null unless Contributor Insights is enabled for the table or index. */
        static Id of(Table table, String indexOrNull) {
            InsightsSetting setting = InsightsSettings.find(table.definition(), indexOrNull);
            if (setting == null || !setting.enabled()) {
                return null;
            }
            return new Id(
                    indexOrNull == null
                            ? table.number()
                            : table.consumers().indexes().find(indexOrNull).number(),
                    setting.changedAtMillis());
        }
    }

    private final Supplier<Catalogue> catalogue;
    private final LongSupplier epochMillis;
    private final Map<Id, KeyCounter> counters = new ConcurrentHashMap<>();
    private Catalogue refreshed;

    /** {@code catalogue} is this member's copy, and {@code epochMillis} is the pool's clock. */
    public KeyCounters(Supplier<Catalogue> catalogue, LongSupplier epochMillis) {
        this.catalogue = catalogue;
        this.epochMillis = epochMillis;
    }

    /** Returns the counter of a table or global secondary index; null unless it has Contributor Insights enabled. */
    public KeyCounter of(Table table, String indexOrNull) {
        Id id = Id.of(table, indexOrNull);
        return id == null ? null : of(id, table, indexOrNull);
    }

    private synchronized KeyCounter of(Id id, Table table, String indexOrNull) {
        return counters.computeIfAbsent(
                id,
                absent -> new KeyCounter(
                        KeyCodec.of(table, indexOrNull),
                        InsightsSettings.find(table.definition(), indexOrNull).mode(),
                        epochMillis,
                        this::sketchBytes));
    }

    private int sketchBytes() {
        return Math.clamp(SKETCHES_MAX_BYTES / 2 / (counters.size() + 1), SKETCH_MIN_BYTES, KeySketch.MAX_BYTES);
    }

    /** Returns this member's traffic, which is empty if its catalogue has another setting. */
    KeyTraffic traffic(Id id) {
        KeyCounter counter = counters.get(id);
        return counter == null ? KeyTraffic.NONE : counter.traffic();
    }

    /**
     * Starts and discards counters according to the catalogue. It is read under the lock, so it is at least as new as
     * the table of any existing counter.
     */
    public synchronized void refresh() {
        Catalogue now = catalogue.get();
        if (now == refreshed) {
            return;
        }
        refreshed = now;
        Set<KeyCounter> wanted = new HashSet<>();
        for (Table table : now.tables().values()) {
            InsightsSettings.enabled(table.definition()).forEach(setting -> wanted.add(of(table, setting.index())));
        }
        counters.values().retainAll(wanted);
    }
}
