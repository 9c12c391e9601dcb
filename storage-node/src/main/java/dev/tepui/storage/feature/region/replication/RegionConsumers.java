package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.AsyncSemaphore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/** Creates the change consumers that replicate a global table to its other regions. */
public final class RegionConsumers {
    /** The consumer kind in metrics. */
    public static final String KIND = "region";

    /**
     * Maximum in-flight batches from this node to one region, so that a slow region uses bounded memory and does not
     * block the others.
     */
    private static final int BATCHES_AT_ONCE = 32;

    /**
     * The consumers' dependencies.
     *
     * @param executor runs the long-running work
     * @param random adds jitter to retries; must be thread-safe
     */
    public record Parts(
            Groups groups,
            RegionLink link,
            PoolTime poolTime,
            Executor executor,
            RandomGenerator random,
            RegionObserver observer) {}

    private final Parts parts;
    private final Map<String, AsyncSemaphore> permits = new ConcurrentHashMap<>();

    public RegionConsumers(Parts parts) {
        this.parts = parts;
    }

    /** Returns one consumer for each region that the table has joined. */
    public List<ChangeConsumer> of(Table table) {
        return table.consumers().replicas().receiving().stream()
                .<ChangeConsumer>map(replica -> new RegionConsumer(
                        parts,
                        permits.computeIfAbsent(
                                replica.region(), region -> new AsyncSemaphore(BATCHES_AT_ONCE, parts.executor())),
                        table,
                        replica))
                .toList();
    }
}
