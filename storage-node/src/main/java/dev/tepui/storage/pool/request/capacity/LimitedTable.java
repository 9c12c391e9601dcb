package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.scaling.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Enforces the limits of a table's current definition on this node. The underlying token buckets outlive changes of the
 * definition.
 */
final class LimitedTable implements TableCapacity {
    private record Limited(Limit limit, long perSecond, LocalTokenBucket share) {}

    /** Keyed by index name; null stands for the table. */
    private final Map<String, List<Limited>> reads = new HashMap<>();

    private final Map<String, List<Limited>> writes = new HashMap<>();
    private final LongSupplier nowMillis;

    /** @param shares returns this node's token bucket for a limit */
    LimitedTable(List<TableLimit> limits, Function<TableLimit, LocalTokenBucket> shares, LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
        for (TableLimit limit : limits) {
            of(limit.budget().units())
                    .computeIfAbsent(limit.index(), index -> new ArrayList<>(1))
                    .add(new Limited(limit.limit(), limit.perSecond(), shares.apply(limit)));
        }
    }

    private Map<String, List<Limited>> of(Units units) {
        return units == Units.READ ? reads : writes;
    }

    @Override
    public Throttled throttled(String indexOrNull, Units units) {
        List<Limited> all = of(units).get(indexOrNull);
        if (all == null) {
            return null;
        }
        long now = nowMillis.getAsLong();
        for (Limited limited : all) {
            long wait = limited.share().waitMillis(limited.perSecond(), now);
            if (wait > 0) {
                return new Throttled(limited.limit(), wait);
            }
        }
        return null;
    }

    @Override
    public boolean hasRoom(String indexOrNull, Units units) {
        List<Limited> all = of(units).get(indexOrNull);
        long now = all == null ? 0 : nowMillis.getAsLong();
        return all == null || all.stream().allMatch(limited -> limited.share().hasRoom(limited.perSecond(), now));
    }

    @Override
    public void take(String indexOrNull, Units units, double amount) {
        List<Limited> all = of(units).get(indexOrNull);
        if (all == null || amount <= 0) {
            return;
        }
        long now = nowMillis.getAsLong();
        for (Limited limited : all) {
            limited.share().take(amount, limited.perSecond(), now);
        }
    }
}
