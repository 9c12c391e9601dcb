package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.system.IdleUsage;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.RaftBaseline;
import dev.tepui.e2e.bench.system.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the measurements of a comparison, and prints each to standard error when it is added. */
public final class Results {
    private final List<Measurement> closed = new ArrayList<>();
    private final List<Measurement> paced = new ArrayList<>();
    private final Map<String, IdleUsage> idle = new HashMap<>();
    private RaftBaseline floor;

    /** Adds a closed-loop measurement. */
    public void addClosed(Measurement measurement) {
        closed.add(measurement);
        progress(measurement, "");
    }

    /** Adds a measurement at a steady rate below saturation. */
    public void addPaced(Measurement measurement) {
        paced.add(measurement);
        progress(measurement, " at a steady rate");
    }

    private static void progress(Measurement m, String how) {
        System.err.printf(
                "%s, %s, %d connections%s: %,.0f/s, p99 %.2f ms%n",
                m.target(), m.workload(), m.connections(), how, m.perSecond(), m.p99Millis());
    }

    public void addIdle(Target target, IdleUsage measured) {
        idle.put(target.name(), measured);
    }

    public void add(RaftBaseline measured) {
        floor = measured;
    }

    List<Measurement> closed() {
        return closed;
    }

    List<Measurement> paced() {
        return paced;
    }

    /** Returns the closed-loop measurement with the most connections. */
    Optional<Measurement> saturated(String target, String workload) {
        return closed.stream()
                .filter(m -> m.target().equals(target) && m.workload().equals(workload))
                .max(Comparator.comparing(Measurement::connections));
    }

    /** Returns the steady-rate measurement. */
    Optional<Measurement> steady(String target, String workload) {
        return paced.stream()
                .filter(m -> m.target().equals(target) && m.workload().equals(workload))
                .findFirst();
    }

    public Optional<IdleUsage> idle(String target) {
        return Optional.ofNullable(idle.get(target));
    }

    Optional<RaftBaseline> floor() {
        return Optional.ofNullable(floor);
    }
}
