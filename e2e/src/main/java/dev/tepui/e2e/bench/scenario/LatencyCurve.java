package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.report.Figure;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.Measurement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Measures the write latency of Tepui and etcd at rising rates, in alternating turns. */
final class LatencyCurve {
    /** The rates, as shares of the slower system's peak rate. */
    private static final List<Double> SHARES = List.of(0.05, 0.2, 0.4, 0.6, 0.8);

    private LatencyCurve() {}

    /** Returns the medians of the turns as Markdown. The peak rates of both systems must have been measured. */
    static String measure(Contender tepui, Contender etcd, Size size) throws IOException {
        double peak = Math.min(peak(tepui), peak(etcd));
        List<List<Measurement>> ours = new ArrayList<>();
        List<List<Measurement>> theirs = new ArrayList<>();
        for (int round = 0; round < Measurement.ROUNDS; round++) {
            ours.add(tepui.takeTurn(() -> measureTurn(tepui, peak, size)));
            theirs.add(etcd.takeTurn(() -> measureTurn(etcd, peak, size)));
        }
        MarkdownTable table =
                new MarkdownTable("Writes/s", "Tepui p50 ms", "Tepui p99 ms", "etcd p50 ms", "etcd p99 ms");
        for (int point = 0; point < SHARES.size(); point++) {
            table.add(
                    "%,.0f | %.1f | %.1f | %.1f | %.1f",
                    SHARES.get(point) * peak,
                    median(ours, point, Measurement::p50Millis),
                    median(ours, point, Measurement::p99Millis),
                    median(theirs, point, Measurement::p50Millis),
                    median(theirs, point, Measurement::p99Millis));
        }
        return table.toString();
    }

    private static double peak(Contender contender) {
        return contender.results().get(Figure.WRITES).orElseThrow();
    }

    private static List<Measurement> measureTurn(Contender contender, double peak, Size size) throws IOException {
        Requests put = contender.client().put();
        int connections = size.connections().getLast();
        // New leaders and connections are slow at first.
        contender.measure(put, Load.paced(connections, size.measured(), SHARES.get(1) * peak));
        List<Measurement> points = new ArrayList<>();
        for (double share : SHARES) {
            points.add(contender.measure(put, Load.paced(connections, size.measured(), share * peak)));
        }
        return points;
    }

    private static double median(List<List<Measurement>> turns, int point, ToDoubleFunction<Measurement> figure) {
        return Measurement.median(turns.stream()
                .map(turn -> figure.applyAsDouble(turn.get(point)))
                .toList());
    }
}
