package dev.tepui.e2e.bench.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.EtcdRequests;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the benchmark's gRPC client against one etcd member. */
@SystemTest
@Timeout(120)
class EtcdClusterTest {
    /** Enough to exceed the initial flow control windows of a connection in both directions. */
    private static final Load LOAD = Load.of(200, 2, Duration.ofMinutes(1));

    private final Dataset data = Dataset.customers(1_000);
    private final Requests get = EtcdRequests.get(data);

    @Test
    void shouldReadBackWritesAndReportErrors(@TempDir Path directory) throws IOException {
        Prerequisites.orSkip(EtcdCluster::binary);
        try (ReplicatedTarget etcd = EtcdCluster.start(EtcdCluster.binary(), directory, 1)) {
            InetSocketAddress address = etcd.target().address();

            LoadGenerator.Result writes = new LoadGenerator(address, EtcdRequests.put(data), 0).run(LOAD);
            LoadGenerator.Result reads = new LoadGenerator(address, get, 0).run(LOAD);

            assertThat(writes.latencies().getTotalCount()).isEqualTo(200);
            assertThat(reads.latencies().getTotalCount()).isEqualTo(200);
            try (SequentialConnection connection = new SequentialConnection(address, get.connect(address))) {
                assertThat(connection.send(get.request(199))).contains(data.partitionOfRequest(199), data.payload());
                assertThat(get.hasExpectedItems(connection.send(get.request(200))))
                        .isFalse();
                // A request without a key is an invalid argument.
                assertThatThrownBy(() -> connection.send(new byte[0])).hasMessageEndingWith("grpc-status 3");
            }
        }
    }
}
