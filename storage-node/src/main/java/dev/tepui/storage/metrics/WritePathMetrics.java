package dev.tepui.storage.metrics;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteStalls;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports what delays a replicated write: disk faults, fsync latency, commit latency, leader changes and write stalls.
 */
public final class WritePathMetrics extends Collector {
    private static final Logger LOG = LoggerFactory.getLogger(WritePathMetrics.class);

    /**
     * The components that the collector queries.
     *
     * @param leaderChanges the leader changes that each local replica has seen, by group
     */
    public record Sources(
            LatencyHistogram fsyncs,
            LatencyHistogram commits,
            Supplier<Map<Integer, Long>> leaderChanges,
            Supplier<WriteStalls> stalls,
            Supplier<DiskHealth> disk) {}

    private final Sources sources;

    /** Creates the collector; the caller registers it. */
    public WritePathMetrics(Sources sources) {
        this.sources = sources;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        List<MetricFamilySamples> families = new ArrayList<>();
        families.add(Families.histogram(Metric.RAFT_LOG_FSYNC_SECONDS, Map.of(List.of(), sources.fsyncs())));
        families.add(Families.histogram(Metric.RAFT_COMMIT_SECONDS, Map.of(List.of(), sources.commits())));
        CounterMetricFamily changes = Families.counter(Metric.RAFT_LEADER_CHANGES);
        sources.leaderChanges().get().forEach((group, count) -> changes.addMetric(List.of(group.toString()), count));
        families.add(changes);
        families.add(diskFault());
        try {
            WriteStalls stalls = sources.stalls().get();
            families.add(Families.counter(Metric.STORE_WRITE_STALL_SECONDS)
                    .addMetric(List.of(), stalls.stalledMicros() / 1e6));
            families.add(Families.gauge(Metric.STORE_WRITES_STOPPED).addMetric(List.of(), stalls.stopped() ? 1 : 0));
            families.add(Families.gauge(Metric.STORE_PENDING_COMPACTION_BYTES)
                    .addMetric(List.of(), stalls.pendingCompactionBytes()));
        } catch (StoreException | IllegalStateException closed) {
            LOG.debug("cannot collect the write stall metrics reason={}", closed.getMessage());
        }
        return families;
    }

    private MetricFamilySamples diskFault() {
        DiskHealth.State current = sources.disk().get().state();
        GaugeMetricFamily fault = Families.gauge(Metric.DISK_FAULT);
        for (DiskHealth.State state : List.of(DiskHealth.State.SLOW, DiskHealth.State.STALLED)) {
            fault.addMetric(List.of(state.label()), state == current ? 1 : 0);
        }
        return fault;
    }
}
