package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.store.WriteStalls;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.testing.IntegrationTest;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class WritePathMetricsTest {
    private final LatencyHistogram fsyncs = new LatencyHistogram();
    private final LatencyHistogram commits = new LatencyHistogram();

    @Test
    void shouldExportCumulativeBucketsAndSeconds() throws IOException {
        fsyncs.record(1_000_000);
        fsyncs.record(2_000_000);
        commits.record(60_000_000_000L);

        assertThat(scrape(() -> new WriteStalls(1_500_000, true, 7)))
                .contains(
                        "tepui_raft_log_fsync_seconds_bucket{le=\"5.0E-4\",} 0.0",
                        "tepui_raft_log_fsync_seconds_bucket{le=\"0.001\",} 1.0",
                        "tepui_raft_log_fsync_seconds_bucket{le=\"0.0025\",} 2.0",
                        "tepui_raft_log_fsync_seconds_count 2.0",
                        "tepui_raft_log_fsync_seconds_sum 0.003",
                        "tepui_raft_commit_seconds_bucket{le=\"10.0\",} 0.0",
                        "tepui_raft_commit_seconds_bucket{le=\"+Inf\",} 1.0",
                        "tepui_raft_leader_changes_total{group=\"-1\",} 2.0",
                        "tepui_store_write_stall_seconds_total 1.5",
                        "tepui_store_writes_stopped 1.0",
                        "tepui_disk_fault{state=\"slow\",} 0.0",
                        "tepui_disk_fault{state=\"stalled\",} 1.0",
                        "tepui_store_pending_compaction_bytes 7.0");
    }

    @Test
    void shouldOmitOnlyTheMetricsOfAClosedStore(@TempDir Path directory) throws IOException {
        RocksStore store = RocksStore.open(directory, new StoreLimits(8 << 20, 2 << 20, 0));
        store.close();

        assertThat(scrape(store::writeStalls))
                .contains("tepui_raft_commit_seconds_count 0.0")
                .doesNotContain("tepui_store_");
    }

    private String scrape(Supplier<WriteStalls> stalls) throws IOException {
        CollectorRegistry registry = new CollectorRegistry();
        registry.register(new WritePathMetrics(new WritePathMetrics.Sources(
                fsyncs, commits, () -> Map.of(-1, 2L), stalls, () -> new DiskHealth(DiskHealth.State.STALLED, 3_000))));
        StringWriter text = new StringWriter();
        TextFormat.write004(text, registry.metricFamilySamples());
        return text.toString();
    }
}
