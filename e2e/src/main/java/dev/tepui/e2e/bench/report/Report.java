package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.system.IdleUsage;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders the results of a comparison as Markdown: first the performance targets, then every measurement. */
public final class Report {
    private final List<String> processes = new ArrayList<>();

    /** Records a target's idle resource usage and its memory at the end. */
    public void addProcess(Target target, IdleUsage idle, long loadedKib) {
        processes.add(line(
                "| %s | %d ms | %.1f %% | %d | %d MiB | %d MiB |%n",
                target.name(),
                target.startUp().toMillis(),
                idle.cpuPercent(),
                idle.threads(),
                idle.residentKib() * target.processes().size() / 1024,
                loadedKib / 1024));
    }

    public String markdown(Results results) {
        StringBuilder text = new StringBuilder(PerformanceTargets.markdown(results));
        text.append("\n| system | workload | connections | requests/s | p50 ms | p99 ms | CPU µs/request |\n");
        text.append("|---|---|---:|---:|---:|---:|---:|\n");
        for (Measurement m : results.closed()) {
            text.append(line(
                    "| %s | %s | %d | %,.0f | %.2f | %.2f | %,.0f |%n",
                    m.target(),
                    m.workload(),
                    m.connections(),
                    m.perSecond(),
                    m.p50Millis(),
                    m.p99Millis(),
                    m.cpuMicrosPerRequest()));
        }
        text.append("\n| at 70 % of saturation | workload | s | requests/s | p50 ms | p99 ms | p99.9 ms | longest ms |"
                + " CPU µs/request |\n|---|---|---:|---:|---:|---:|---:|---:|---:|\n");
        for (Measurement m : results.paced()) {
            text.append(line(
                    "| %s | %s | %d | %,.0f | %.2f | %.2f | %.2f | %.2f | %,.0f |%n",
                    m.target(),
                    m.workload(),
                    m.result().took().toSeconds(),
                    m.perSecond(),
                    m.p50Millis(),
                    m.p99Millis(),
                    m.p999Millis(),
                    m.longestMillis(),
                    m.cpuMicrosPerRequest()));
        }
        text.append("\n| system | start-up | CPU idle | threads | RSS idle | RSS after load |\n"
                + "|---|---:|---:|---:|---:|---:|\n");
        processes.forEach(text::append);
        List<Measurement> saturated = results.closed().stream()
                .filter(m -> m.target().equals(Targets.THREE_MEMBERS))
                .filter(m -> results.saturated(m.target(), m.workload()).orElseThrow() == m)
                .toList();
        return text.append(sizing("a cell of three members", saturated)).toString();
    }

    /** For docs/sizing.md: the throughput per core of a three-member cell that runs only one workload. */
    static String sizing(String cell, List<Measurement> saturated) {
        StringBuilder text = new StringBuilder(
                line("%n| request to %s | CPU µs, all members | requests/s per core |%n|---|---:|---:|%n", cell));
        saturated.forEach(m -> text.append(line(
                "| %s | %,.0f | %,.0f |%n",
                m.workload(), m.cpuMicrosPerRequest(), 1e6 / Math.max(1, m.cpuMicrosPerRequest()))));
        return text.toString();
    }

    private static String line(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
