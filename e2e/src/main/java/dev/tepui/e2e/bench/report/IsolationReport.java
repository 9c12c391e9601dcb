package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.run.SmallClient;
import dev.tepui.e2e.bench.system.Measurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * Compares each scenario of the {@code Isolation} benchmark with the median of the slices in which the client ran
 * alone.
 */
public final class IsolationReport {
    /** For a scenario that has no target. */
    static final int NO_TARGET = 0;

    private record Row(String scenario, int target, SmallClient.Result client, String work) {}

    private final List<Double> readsAlone = new ArrayList<>();
    private final List<Double> writesAlone = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<String> figures = new ArrayList<>();

    public void addAlone(SmallClient.Result client) {
        readsAlone.add(p99(client.reads()));
        writesAlone.add(p99(client.writes()));
        System.err.println(line(new Row("Nothing", NO_TARGET, client, "")));
    }

    /**
     * Adds a scenario.
     *
     * @param target the highest acceptable ratio
     * @param work what the other load or job achieved meanwhile
     */
    public void add(String scenario, int target, SmallClient.Result client, String work) {
        rows.add(new Row(scenario, target, client, work));
        System.err.println(line(rows.getLast()));
    }

    /** Adds a measurement that is not the client's latency. */
    public void addFigure(String name, String measured, String target) {
        figures.add("| " + name + " | " + measured + " | " + target + " |");
        System.err.println(figures.getLast());
    }

    public String markdown() {
        return format(
                        "Alone, the client's p99 is %.1f ms for reads and %.1f ms for writes.%n%n",
                        Measurement.median(readsAlone), Measurement.median(writesAlone))
                + "| Meanwhile | Read p99 ms | Read ratio | Write p50 ms | Write p99 ms | Write ratio | Target |"
                + " Errors | Members' CPU | Other work |\n|---|---:|---:|---:|---:|---:|---:|---:|---:|---|\n"
                + rows.stream().map(row -> line(row) + "\n").collect(Collectors.joining())
                + "\n| Measurement | Result | Target |\n|---|---:|---:|\n" + String.join("\n", figures) + "\n";
    }

    private String line(Row row) {
        SmallClient.Result client = row.client();
        return format(
                "| %s | %.1f | %s | %.1f | %.1f | %s | %s | %d | %.0f %% | %s |",
                row.scenario(),
                p99(client.reads()),
                ratio(client.reads(), readsAlone, row.target()),
                client.writes().getValueAtPercentile(50) / 1e3,
                p99(client.writes()),
                ratio(client.writes(), writesAlone, row.target()),
                row.target() == NO_TARGET ? "" : "≤ " + row.target(),
                client.errors(),
                100 * client.cpuShare(),
                row.work());
    }

    private static String ratio(Histogram measured, List<Double> alone, int target) {
        // A slice that overlaps the compactions of an earlier scenario must not make the ratios look better.
        double ratio = p99(measured) / Measurement.median(alone);
        return format(target != NO_TARGET && ratio > target ? "**%.1f**" : "%.1f", ratio);
    }

    public static double p99(Histogram micros) {
        return micros.getValueAtPercentile(99) / 1e3;
    }

    public static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
