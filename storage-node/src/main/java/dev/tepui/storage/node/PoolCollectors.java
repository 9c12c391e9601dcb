package dev.tepui.storage.node;

import dev.tepui.storage.background.BackgroundWork;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.metrics.AdmissionMetrics;
import dev.tepui.storage.metrics.HotKeyMetrics;
import dev.tepui.storage.metrics.IndexMemoryMetrics;
import dev.tepui.storage.metrics.NodeMetrics;
import dev.tepui.storage.metrics.OwnFilesMetrics;
import dev.tepui.storage.metrics.StoppedGroupMetrics;
import dev.tepui.storage.metrics.TableLimitMetrics;
import dev.tepui.storage.metrics.TableSizeMetrics;
import dev.tepui.storage.metrics.TenantMetrics;
import dev.tepui.storage.metrics.WritePathMetrics;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.request.protection.TenantSizes;
import io.prometheus.client.CollectorRegistry;
import java.util.function.BooleanSupplier;

/**
 * Registers the Prometheus collectors that read the state of this member and its tables on each scrape.
 *
 * @param ready whether the node is ready
 */
record PoolCollectors(PoolMember pool, Engines engines, BackgroundWork work, BooleanSupplier ready) {
    void register(CollectorRegistry metrics) {
        Engines.Statistics statistics = engines.statistics();
        metrics.register(new NodeMetrics(new NodeMetrics.Sources(
                pool::replicas,
                new NodeMetrics.Raft(
                        statistics.logMemoryBytes(),
                        statistics.proposalsInFlight(),
                        group -> engines.consensus()
                                .replica(group)
                                .map(Replica::applyingNanos)
                                .orElse(0L)),
                engines.store(),
                pool.router()::callsInFlight,
                work.sweeping()::lagSeconds,
                new NodeMetrics.Recovery(work.recovery()::recovered, work.recovery()::oldestSeconds),
                pool.resourcePressure()::disk,
                pool.vectors()::state,
                ready,
                () -> pool.placements().get().members().members().size(),
                new NodeMetrics.Split(pool.router()::count, work.splitting()::split),
                pool.placements()::poolVersion,
                pool.clock()::ownAheadMillis,
                Node.version())));
        metrics.register(new WritePathMetrics(statistics.writePath()));
        metrics.register(new IndexMemoryMetrics(engines::indexMemory));
        metrics.register(new OwnFilesMetrics(engines::ownBytes));
        metrics.register(new StoppedGroupMetrics(pool.poisonEntries()::stops));
        metrics.register(new AdmissionMetrics(pool.router().admission()));
        metrics.register(new TableSizeMetrics(new TableSizeMetrics.Sources(
                pool.locals()::catalogue, pool.router(), pool::leads, pool.locals(), engines.store())));
        metrics.register(new TableLimitMetrics(pool.locals()::catalogue));
        metrics.register(new TenantMetrics(
                pool.locals()::catalogue,
                () -> pool.leads(Replica.CATALOGUE),
                new TenantSizes(pool.locals()::catalogue, pool.router(), pool.clock()::timestampMillis)));
        metrics.register(
                new HotKeyMetrics(pool.locals()::catalogue, pool.hotKeys().counters()));
    }
}
