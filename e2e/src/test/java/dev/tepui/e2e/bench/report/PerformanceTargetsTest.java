package dev.tepui.e2e.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.RaftBaseline;
import dev.tepui.e2e.bench.system.Targets;
import java.time.Duration;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class PerformanceTargetsTest {
    private final Results results = new Results();

    /** Returns a one-second measurement whose requests all have the same latency and CPU cost. */
    private static Measurement measured(String target, String workload, int requests, int millis, int cpuMicros) {
        Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(millis * 1_000L, requests);
        LoadGenerator.Result result = new LoadGenerator.Result(requests, 0, Duration.ofSeconds(1), latencies);
        return new Measurement(
                target, workload, Size.MOST_CONNECTIONS, result, Duration.ofNanos(1_000L * cpuMicros * requests));
    }

    @Test
    void shouldReportMetAndMissedTargets() {
        results.addClosed(measured(Targets.THREE_MEMBERS, Workload.PUT, 5_000, 1, 400));
        results.addClosed(measured(Targets.ONE_MEMBER, Workload.PUT, 10_000, 1, 100));
        results.addClosed(measured(Targets.ONE_MEMBER, Workload.GET_EVENTUAL, 45_000, 1, 20));
        results.addClosed(measured(Targets.ECHO, Workload.ECHO, 50_000, 1, 15));
        results.addPaced(measured(Targets.ONE_MEMBER, Workload.PUT, 7_000, 9, 100));
        results.add(new RaftBaseline(20_000, 90, 4));

        assertThat(PerformanceTargets.markdown(results).lines().skip(2))
                .containsExactly(
                        "| CPU of PutItem, three members ÷ one member | 4 (400 ÷ 100 µs) | ≤ 3 | **not met** |",
                        "| Tepui, three members, PutItem ÷ raw JRaft, three members"
                                + " | 0.25 (5,000 ÷ 20,000/s; 400 and 90 µs of CPU) |  |  |",
                        "| Tepui, one member, GetItem eventual ÷ echo | 0.90 (45,000 ÷ 50,000/s) | ≥ 0.90 | met |",
                        "| Tepui, one member, p99 of PutItem in ms at 70 % of saturation, 1 s | 9.01 (longest 9)"
                                + " | ≤ 10 | met |");
    }

    @Test
    void shouldOmitTargetsThatWereNotMeasured() {
        assertThat(PerformanceTargets.markdown(results).lines()).hasSize(2);
    }
}
