package dev.tepui.storage.node.standalone;

import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.request.capacity.TableCapacity;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the server's first throttled request. SDKs retry such requests silently, so a test would only seem slow.
 *
 * @param hinted shared by all tables
 */
record HintingCapacity(TableCapacity limits, String table, AtomicBoolean hinted) implements TableCapacity {
    private static final Logger LOG = LoggerFactory.getLogger(HintingCapacity.class);

    @Override
    public Throttled throttled(String indexOrNull, Units units) {
        Throttled throttled = limits.throttled(indexOrNull, units);
        if (throttled != null && !hinted.getAndSet(true)) {
            LOG.warn("a request exceeded its table's capacity; --no-throttling removes the limits table={}", table);
        }
        return throttled;
    }

    @Override
    public boolean hasRoom(String indexOrNull, Units units) {
        return limits.hasRoom(indexOrNull, units);
    }

    @Override
    public void take(String indexOrNull, Units units, double amount) {
        limits.take(indexOrNull, units, amount);
    }
}
