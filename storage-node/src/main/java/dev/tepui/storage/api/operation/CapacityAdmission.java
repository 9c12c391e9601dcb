package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.TableCapacity;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Throttled;
import dev.tepui.storage.pool.request.insights.KeyCounter;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.wire.error.ApiError;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Admission control for a table: admits reads and writes while its capacity lasts, and charges them. Each is charged
 * its minimum cost on admission, so that concurrent requests cannot all pass on the last unit. The rest is charged once
 * it is known, even if that overdraws the capacity. Thread-safe.
 */
public final class CapacityAdmission {
    /** The minimum cost of a read. */
    private static final double READ_MIN = Capacity.readUnits(0, false);

    private final TableCapacity capacity;
    private final String table;
    private final String arn;

    /** Null unless Contributor Insights is enabled for the table. */
    private final KeyCounter tableKeys;

    private final Map<String, KeyCounter> indexKeys = new HashMap<>();

    /** Creates the admission control of a table whose keys are not counted. */
    public CapacityAdmission(TableCapacity capacity, String table, String arn) {
        this.capacity = capacity;
        this.table = table;
        this.arn = arn;
        this.tableKeys = null;
    }

    /** Creates the admission control of a table, which also counts its keys if Contributor Insights is enabled. */
    public CapacityAdmission(TableCapacity capacity, Table table, String arn, KeyCounters counters) {
        this.capacity = capacity;
        this.table = table.name();
        this.arn = arn;
        this.tableKeys = counters.of(table, null);
        InsightsSettings.enabled(table.definition()).stream()
                .map(InsightsSetting::index)
                .filter(Objects::nonNull)
                .forEach(index -> indexKeys.put(index, counters.of(table, index)));
    }

    String arn() {
        return arn;
    }

    /** Whether writes must be admitted and charged, for a limit or for Contributor Insights. */
    public boolean metersWrites() {
        return isLimited() || tableKeys != null;
    }

    /** Whether Contributor Insights is enabled for the table or for a global secondary index. */
    public boolean countsKeys(String indexOrNull) {
        return counter(indexOrNull) != null;
    }

    private KeyCounter counter(String indexOrNull) {
        return indexOrNull == null ? tableKeys : indexKeys.get(indexOrNull);
    }

    /** Attributes consumed units to a partition key. {@code keyOrNull} is as in {@link #rejection}. */
    public void countAccess(String indexOrNull, Bytes keyOrNull, double units) {
        KeyCounter counter = counter(indexOrNull);
        if (counter != null && keyOrNull != null) {
            counter.countAccess(keyOrNull, units);
        }
    }

    /** Whether the table has any limit. If not, units need not be counted. */
    public boolean isLimited() {
        return capacity != TableCapacity.UNLIMITED;
    }

    /**
     * The throttling error if a read or write cannot start now, otherwise null. Records each throttling.
     *
     * @param indexOrNull a global secondary index; null for the table and its local secondary indexes
     * @param keyOrNull the encoded key or partition key in that table or index; null for a scan or search
     */
    public ApiError rejection(Call call, String indexOrNull, Units units, Bytes keyOrNull) {
        Throttled throttled = capacity.throttled(indexOrNull, units);
        if (throttled == null) {
            return null;
        }
        ApiError rejection = ThrottlingErrors.rejection(throttled, arn, indexOrNull, units);
        call.recordThrottled(table, indexOrNull, rejection.throttling().reason());
        if (keyOrNull != null && countsKeys(indexOrNull)) {
            counter(indexOrNull).countThrottled(keyOrNull);
        }
        return rejection;
    }

    /** Whether {@link #rejection} would be null. Records nothing. */
    public boolean hasRoom(String indexOrNull, Units units) {
        return capacity.hasRoom(indexOrNull, units);
    }

    /** Admits a read, or throws the {@link #rejection}. */
    public void beginRead(Call call, String indexOrNull, Bytes keyOrNull) {
        ApiError rejection = rejection(call, indexOrNull, Units.READ, keyOrNull);
        if (rejection != null) {
            throw rejection;
        }
        payRead(indexOrNull);
    }

    /** Charges the minimum cost of an admitted read. */
    public void payRead(String indexOrNull) {
        capacity.take(indexOrNull, Units.READ, READ_MIN);
    }

    /**
     * Charges the remaining cost of {@code reads} admitted reads, which together consumed {@code units} of the table or
     * of one global secondary index.
     */
    void settleReads(CapacityUnits units, int reads) {
        if (isLimited()) {
            String index = units.global().isEmpty()
                    ? null
                    : units.global().keySet().iterator().next();
            take(index, Units.READ, units.total() - reads * READ_MIN);
        }
    }

    /** Charges the minimum cost of an admitted write. */
    public void payWrite(ItemKey item, double least) {
        countAccess(null, item.key(), least);
        capacity.take(null, Units.WRITE, least);
    }

    /** Charges the remaining cost of an admitted write, which consumed {@code units} in total. */
    public void settleWrite(ItemKey item, CapacityUnits units, double least) {
        countAccess(null, item.key(), units.withoutGlobal() - least);
        take(null, Units.WRITE, units.withoutGlobal() - least);
        units.global().forEach((index, taken) -> take(index, Units.WRITE, taken));
    }

    private void take(String indexOrNull, Units units, double amount) {
        if (amount > 0) {
            capacity.take(indexOrNull, units, amount);
        }
    }
}
