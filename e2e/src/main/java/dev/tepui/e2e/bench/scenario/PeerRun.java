package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.report.Figure;
import dev.tepui.e2e.bench.report.PeerResults;
import dev.tepui.e2e.bench.run.RollingRestart;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.run.WarmUp;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.ReplicatedTarget;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * The measurements that Tepui and its peers have in common, on one running target. Connections are distributed over all
 * members, so that the same share of requests reaches a leader in every system.
 */
public final class PeerRun {
    /** The number of keys that are read back from each member. */
    private static final int READ_BACK = 20;

    /** The write rate during a rolling restart, which members can sustain before their code is compiled. */
    private static final double RESTART_RATE = 100;

    /** On a slow machine, the rate during a rolling restart is limited to this share of the plateau. */
    private static final double RESTART_SHARE = 0.1;

    private static final int WARM_UP_WINDOWS = 6;
    private static final Duration FILLED_WITHIN = Duration.ofMinutes(5);

    private final Target target;
    private final Size size;
    private final PeerResults results;
    private final int connections;

    public PeerRun(Target target, Size size, PeerResults results) {
        this.target = target;
        this.size = size;
        this.results = results;
        this.connections = size.connections().getLast();
    }

    /** Measures the start and the warm-up curve of a target that has just started. */
    public void measureWritesFromStart(Requests put, long windows) throws IOException {
        results.put(Figure.START_UP, target.startUp().toMillis() / 1e3);
        ProcessUsage empty = target.usage();
        results.put(
                Figure.EMPTY_MIB,
                empty.residentKib() / 1024.0 / target.processes().size());
        // A pool that has just started may throttle the full load on a slow machine.
        LoadGenerator generator = new LoadGenerator(target::addresses, put, 0).retryingThrottled();
        for (int i = 0; i < windows; i++) {
            results.addWindow(generator
                    .run(Load.closed(connections, size.warmUp().window()))
                    .perSecond());
        }
    }

    /** Measures the write throughput after a warm-up; see {@link #saturate}. */
    public void measureWrites(Requests put, int warmUp) throws IOException {
        results.put(saturate(put, warmUp), Figure.WRITES, Figure.WRITE_CPU);
    }

    /** Measures the read throughput; see {@link #saturate}. */
    public void measureStrongReads(Requests put, Requests get, int warmUp) throws IOException {
        fill(put, get);
        results.put(saturate(get, warmUp), Figure.STRONG_READS, Figure.STRONG_READ_CPU);
    }

    /** Writes every key, so that no read misses. */
    public void fill(Requests put, Requests get) throws IOException {
        new LoadGenerator(target::addresses, put, 0).run(Load.of(size.items().getFirst(), connections, FILLED_WITHIN));
        readBack(get);
    }

    /** Throws unless every member returns the values of a sample of the keys. */
    public void readBack(Requests get) throws IOException {
        for (InetSocketAddress address : target.addresses()) {
            try (SequentialConnection connection = new SequentialConnection(address, get.connect(address))) {
                for (int i = 0; i < READ_BACK; i++) {
                    String response =
                            connection.send(get.request(i * size.items().getFirst() / READ_BACK));
                    if (!get.hasExpectedItems(response)) {
                        throw new IOException(address + " did not return a value that was written: " + response);
                    }
                }
            }
        }
    }

    /**
     * Measures a closed loop on all connections.
     *
     * @param warmUp the longest warm-up, as a multiple of the duration of the measurement
     */
    public Measurement saturate(Requests requests, int warmUp) throws IOException {
        Duration atMost = size.measured().multipliedBy(warmUp);
        LoadGenerator generator = new WarmUp(atMost.dividedBy(WARM_UP_WINDOWS), atMost)
                .warm(target, target.addresses(), requests, connections);
        return Measurement.of(target, requests, generator, Load.closed(connections, size.measured()));
    }

    /** Must be the last measurement, because it replaces the target's processes. */
    public void measureRollingRestart(ReplicatedTarget cluster, Requests put) throws IOException {
        Duration pause = size.measured();
        double rate = Math.min(
                RESTART_RATE, RESTART_SHARE * results.get(Figure.WRITES).orElseThrow());
        results.put(Figure.RESTART_RATE, rate);
        LoadGenerator.Result result = new RollingRestart(cluster, pause).run(put, connections, rate);
        Measurement writes = new Measurement(target.name(), put.name(), connections, result, Duration.ZERO);
        results.put(Figure.RESTART_SECONDS, result.took().toMillis() / 1e3);
        results.put(Figure.RESTART_P50, writes.p50Millis());
        results.put(Figure.RESTART_P99, writes.p99Millis());
        results.put(Figure.RESTART_LONGEST, writes.longestMillis());
        results.put(Figure.RESTART_ERRORS, result.refused());
    }
}
