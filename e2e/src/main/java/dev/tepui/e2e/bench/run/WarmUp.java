package dev.tepui.e2e.bench.run;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.system.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * Warms up a target before a measurement, by the same rule for every target and workload: it runs windows of equal
 * length until several in a row exceed the fastest earlier window by no more than a few percent. On two cores, JIT
 * compilation for a new kind of request takes a minute or more, depending on the server.
 *
 * @param window the length of one window
 * @param atMost the maximum total duration
 */
public record WarmUp(Duration window, Duration atMost) {
    /** A window counts as faster if it exceeds the fastest earlier one by this factor. */
    private static final double RISE = 1.03;

    /** The rate has settled after this many windows without a rise. */
    private static final int SETTLED_AFTER = 3;

    /** Verifies one response, warms up the target, and returns the load generator. */
    public LoadGenerator warm(Target target, Requests workload, int connections) throws IOException {
        return warm(target, List.of(target.address()), workload, connections);
    }

    /** Warms up the target with connections that are distributed over the given addresses. */
    public LoadGenerator warm(Target target, List<InetSocketAddress> addresses, Requests workload, int connections)
            throws IOException {
        try (SequentialConnection first =
                new SequentialConnection(target.address(), workload.connect(target.address()))) {
            String response = first.send(workload.request(workload.first()));
            if (!workload.hasExpectedItems(response)) {
                throw new IOException(
                        "expected " + workload.itemsRead() + " items from " + target.name() + ": " + response);
            }
        }
        LoadGenerator generator = new LoadGenerator(() -> addresses, workload, workload.first());
        double fastest = 0;
        int withoutRise = 0;
        Duration spent = Duration.ZERO;
        while (withoutRise < SETTLED_AFTER && spent.compareTo(atMost) < 0) {
            LoadGenerator.Result result = generator.run(Load.closed(connections, window));
            withoutRise = result.perSecond() > fastest * RISE ? 0 : withoutRise + 1;
            fastest = Math.max(fastest, result.perSecond());
            spent = spent.plus(result.took());
        }
        System.err.printf(
                "%s, %s: warm after %d s at %,.0f/s%n", target.name(), workload.name(), spent.toSeconds(), fastest);
        return generator;
    }
}
