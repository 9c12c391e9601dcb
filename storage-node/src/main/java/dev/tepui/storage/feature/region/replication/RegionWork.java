package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.region.link.RegionHost;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.FinalReplicationStep;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Worker;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Creates, starts and stops a node's tasks for global tables, and provides its handlers for requests from other
 * regions.
 */
public final class RegionWork implements Worker {
    /**
     * The dependencies other than the pool.
     *
     * @param here this region
     * @param link the link to other regions
     * @param provisioning creates and updates tables
     * @param definitions parses table definitions from other regions
     * @param observer is notified of replication events
     * @param compareMillis the anti-entropy interval for each table
     * @param awayMillis how long changes are retained for a region before all items are resent to it instead
     */
    public record Dependencies(
            String here,
            RegionLink link,
            Provisioning provisioning,
            TableDefinitionJson definitions,
            RegionObserver observer,
            long compareMillis,
            long awayMillis) {}

    private final RegionPeerPoller peerPoller;
    private final RegionRequestHandler responses;
    private final RegionConsumers sending;
    private final InboundItemRouter arriving;
    private final AntiEntropyScheduler comparisons;
    private final RegionBacklogLimiter backlogLimiter;

    /**
     * Creates the workers; {@link #start} starts them.
     *
     * @param executor runs the long-running work
     */
    public RegionWork(PoolMember pool, BackgroundRunner runner, Executor executor, Dependencies outside) {
        PoolTime poolTime = pool.clock();
        peerPoller = new RegionPeerPoller(
                outside.here(),
                outside.link(),
                pool.groups(),
                pool.tables(),
                () -> pool.leads(Replica.CATALOGUE),
                poolTime,
                runner,
                new SharedSettingsSync(outside.definitions(), pool.tables()::current, outside.provisioning(), runner));
        responses = new RegionRequestHandler(
                outside.here(),
                pool.tables(),
                outside.provisioning(),
                outside.definitions(),
                poolTime,
                new AntiEntropyResponder(pool.groups(), pool.tables()::current, executor),
                new FinalReplicationStep(
                        pool.groups(),
                        region -> outside.link().contact(region).reachable(),
                        poolTime::timestampMillis,
                        runner));
        comparisons = new AntiEntropyScheduler(
                pool.groups(),
                pool.tables(),
                () -> pool.leads(Replica.CATALOGUE),
                outside.link(),
                pool.clock(),
                outside.observer(),
                runner,
                outside.compareMillis());
        backlogLimiter = new RegionBacklogLimiter(
                pool.groups(),
                pool.tables(),
                () -> pool.leads(Replica.CATALOGUE),
                pool.clock(),
                runner,
                outside.awayMillis());
        sending = new RegionConsumers(new RegionConsumers.Parts(
                pool.groups(),
                outside.link(),
                pool.clock(),
                executor,
                runner.machine().random(),
                outside.observer()));
        arriving = new InboundItemRouter(pool.groups(), pool.tables()::current, pool.clock(), outside.observer());
    }

    /** Returns the consumers that replicate a table's changes to other regions. */
    public List<ChangeConsumer> consumers(Table table) {
        return sending.of(table);
    }

    /** Returns the handler for requests from other regions. */
    public RegionHost host() {
        return responses;
    }

    /** Accepts items from another region. */
    public CompletionStage<ItemBatch.Outcome> take(String region, ItemBatch batch) {
        return arriving.take(region, batch);
    }

    @Override
    public void start() {
        peerPoller.start();
        comparisons.start();
        backlogLimiter.start();
    }

    @Override
    public void close() {
        peerPoller.close();
        comparisons.close();
        backlogLimiter.close();
    }
}
