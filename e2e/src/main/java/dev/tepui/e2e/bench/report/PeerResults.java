package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.Measurement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The figures of one system in the comparison with peers. Each value is printed to standard error when it is added. */
public final class PeerResults {
    private final String system;
    private final Size size;
    private final Map<Figure, List<Double>> figures = new EnumMap<>(Figure.class);
    private final List<Double> curve = new ArrayList<>();

    PeerResults(String system, Size size) {
        this.system = system;
        this.size = size;
    }

    String system() {
        return system;
    }

    public void put(Measurement measurement, Figure rate, Figure cpu) {
        put(rate, measurement.perSecond());
        put(cpu, measurement.cpuMicrosPerRequest());
    }

    public void put(Figure figure, double value) {
        figures.computeIfAbsent(figure, key -> new ArrayList<>()).add(value);
        System.err.printf("%s, %s: %s%n", system, figure.label(size), PerformanceTargets.number(value));
    }

    /** Returns the median of a figure's values. */
    public Optional<Double> get(Figure figure) {
        List<Double> values = figures.getOrDefault(figure, List.of());
        return values.stream().sorted().skip(values.size() / 2).findFirst();
    }

    /** Adds the write rate of the next window of the warm-up curve. */
    public void addWindow(double perSecond) {
        curve.add(perSecond);
        System.err.printf("%s, warm-up window %d: %,.0f writes/s%n", system, curve.size(), perSecond);
    }

    public List<Double> curve() {
        return curve;
    }
}
