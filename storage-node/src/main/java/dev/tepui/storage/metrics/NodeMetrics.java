package dev.tepui.storage.metrics;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.request.protection.Disk;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports node-wide metrics by querying the node's components at every scrape. Blocks on the disk. Metrics whose source
 * fails are omitted; the rest are still reported.
 */
public final class NodeMetrics extends Collector {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);
    private static final double SECOND_NANOS = 1e9;
    private static final List<String> ROLES = List.of("LEADER", "FOLLOWER", "LEARNER", "CANDIDATE", "ERROR");

    /**
     * The metric sources of the consensus engine.
     *
     * @param logMemoryBytes the off-heap memory of the log
     * @param proposalsInFlight the proposals in flight, per group
     * @param applyingNanos the time that this node's replica of a group has spent applying its log
     */
    public record Raft(
            LongSupplier logMemoryBytes, IntToLongFunction proposalsInFlight, IntToLongFunction applyingNanos) {}

    /**
     * The metric sources for groups and splits.
     *
     * @param count the number of groups in the pool
     * @param split the number of groups that this node has split
     */
    public record Split(IntSupplier count, LongSupplier split) {}

    /**
     * The metric sources of transaction recovery.
     *
     * @param recovered the number of parts recovered since the process started
     * @param oldestSeconds how long this node has known of the oldest unfinished part
     */
    public record Recovery(LongSupplier recovered, LongSupplier oldestSeconds) {}

    /**
     * The components that the collector queries.
     *
     * @param disk the recently polled state of the data volume
     * @param vectors the memory state of the vector indexes
     * @param members the number of pool members known to this node
     * @param clockAheadMillis how far this node's clock is ahead of the majority; empty while unknown
     */
    public record Sources(
            Supplier<List<Replica.Status>> replicas,
            Raft raft,
            Store store,
            LongSupplier callsInFlight,
            LongSupplier expiryLagSeconds,
            Recovery recovery,
            Supplier<Disk> disk,
            Supplier<LocalVectors.State> vectors,
            BooleanSupplier ready,
            IntSupplier members,
            Split groups,
            PoolVersion poolVersion,
            Supplier<OptionalLong> clockAheadMillis,
            String version) {}

    private final Sources sources;

    /** Creates the collector; the caller registers it. */
    public NodeMetrics(Sources sources) {
        this.sources = sources;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        List<MetricFamilySamples> families = new ArrayList<>(replicas());
        try {
            GaugeMetricFamily memory = family(Metric.STORE_MEMORY_BYTES);
            sources.store().memoryBytes().forEach((purpose, bytes) -> memory.addMetric(List.of(purpose), bytes));
            families.add(memory);
            families.add(single(Metric.STORE_DISK_BYTES, sources.store().diskBytes()));
            GaugeMetricFamily files = family(Metric.STORE_FAMILY_DISK_BYTES);
            for (Family family : Family.values()) {
                files.addMetric(List.of(family.diskName()), sources.store().diskBytes(family));
            }
            families.add(files);
        } catch (StoreException | IllegalStateException failed) {
            // A failed or closing store has no metrics; its replicas report ERROR.
            families.removeIf(f -> f.name.equals(Metric.STORE_MEMORY_BYTES.id()));
        }
        try {
            families.add(single(
                    Metric.RAFT_LOG_MEMORY_BYTES,
                    sources.raft().logMemoryBytes().getAsLong()));
        } catch (StoreException closed) {
            LOG.debug("cannot collect the Raft log metrics reason={}", closed.getMessage());
        }
        families.add(single(Metric.CALLS_IN_FLIGHT, sources.callsInFlight().getAsLong()));
        families.add(
                single(Metric.EXPIRY_LAG_SECONDS, sources.expiryLagSeconds().getAsLong()));
        families.add(new CounterMetricFamily(
                Metric.TRANSACTIONS_RECOVERED.id(),
                Metric.TRANSACTIONS_RECOVERED.help(),
                sources.recovery().recovered().getAsLong()));
        families.add(single(
                Metric.TRANSACTION_OLDEST_SECONDS,
                sources.recovery().oldestSeconds().getAsLong()));
        Disk disk = sources.disk().get();
        families.add(single(Metric.DISK_TOTAL_BYTES, disk.totalBytes()));
        families.add(single(Metric.DISK_FREE_BYTES, disk.freeBytes()));
        families.add(single(Metric.DISK_LOW, disk.low() ? 1 : 0));
        LocalVectors.State vectors = sources.vectors().get();
        families.add(single(Metric.VECTOR_MEMORY_BYTES, vectors.usedBytes()));
        families.add(single(Metric.VECTOR_MEMORY_LIMIT_BYTES, vectors.limitBytes()));
        families.add(single(Metric.VECTORS_IN_GRAPHS, vectors.inGraphs()));
        families.add(single(Metric.VECTOR_INDEXES_MISSING, vectors.missing()));
        families.add(single(Metric.READY, sources.ready().getAsBoolean() ? 1 : 0));
        families.add(single(Metric.POOL_MEMBERS, sources.members().getAsInt()));
        families.add(single(Metric.POOL_GROUPS, sources.groups().count().getAsInt()));
        families.add(new CounterMetricFamily(
                Metric.GROUPS_DIVIDED.id(),
                Metric.GROUPS_DIVIDED.help(),
                sources.groups().split().getAsLong()));
        families.add(single(Metric.POOL_VERSION, sources.poolVersion().get()));
        sources.clockAheadMillis()
                .get()
                .ifPresent(millis -> families.add(single(Metric.CLOCK_AHEAD_SECONDS, millis / 1e3)));
        families.add(family(Metric.BUILD).addMetric(List.of(sources.version()), 1));
        return families;
    }

    private List<MetricFamilySamples> replicas() {
        Map<Metric, GaugeMetricFamily> raft = new EnumMap<>(Metric.class);
        for (Metric metric : List.of(
                Metric.RAFT_ROLE,
                Metric.RAFT_HAS_LEADER,
                Metric.RAFT_TERM,
                Metric.RAFT_APPLIED_INDEX,
                Metric.RAFT_COMMITTED_INDEX,
                Metric.RAFT_LAG_ENTRIES,
                Metric.RAFT_PROPOSALS_IN_FLIGHT)) {
            raft.put(metric, family(metric));
        }
        CounterMetricFamily applying = new CounterMetricFamily(
                Metric.RAFT_APPLYING_SECONDS.id(),
                Metric.RAFT_APPLYING_SECONDS.help(),
                List.of(Metric.RAFT_APPLYING_SECONDS.labels()));
        for (Replica.Status replica : sources.replicas().get()) {
            List<String> group = List.of(String.valueOf(replica.group()));
            applying.addMetric(group, sources.raft().applyingNanos().applyAsLong(replica.group()) / SECOND_NANOS);
            for (String role : ROLES) {
                raft.get(Metric.RAFT_ROLE).addMetric(List.of(group.get(0), role), role.equals(replica.role()) ? 1 : 0);
            }
            raft.get(Metric.RAFT_HAS_LEADER).addMetric(group, replica.leader() == null ? 0 : 1);
            raft.get(Metric.RAFT_TERM).addMetric(group, replica.term());
            raft.get(Metric.RAFT_APPLIED_INDEX).addMetric(group, replica.appliedIndex());
            raft.get(Metric.RAFT_COMMITTED_INDEX).addMetric(group, replica.committedIndex());
            raft.get(Metric.RAFT_LAG_ENTRIES)
                    .addMetric(group, Math.max(0, replica.committedIndex() - replica.appliedIndex()));
            raft.get(Metric.RAFT_PROPOSALS_IN_FLIGHT)
                    .addMetric(group, sources.raft().proposalsInFlight().applyAsLong(replica.group()));
        }
        List<MetricFamilySamples> families = new ArrayList<>(raft.values());
        families.add(applying);
        return families;
    }

    private static GaugeMetricFamily family(Metric metric) {
        return new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
    }

    private static MetricFamilySamples single(Metric metric, double value) {
        return family(metric).addMetric(List.of(), value);
    }
}
