package dev.tepui.e2e.bench.chart;

import java.util.Collections;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A linear axis from zero, with ticks at round numbers. */
record Axis(double step, int steps) {
    private static final int STEPS_MAX = 7;

    static Axis covering(List<Double> values) {
        double max = Math.max(1, Collections.max(values));
        double power = Math.pow(10, Math.floor(Math.log10(max / STEPS_MAX)));
        double step = DoubleStream.of(1, 2, 5, 10)
                .map(factor -> factor * power)
                .filter(candidate -> candidate * STEPS_MAX >= max)
                .findFirst()
                .orElseThrow();
        return new Axis(step, (int) Math.ceil(max / step));
    }

    List<Double> ticks() {
        return IntStream.rangeClosed(0, steps).mapToObj(tick -> tick * step).toList();
    }

    /** Returns the coordinate of a value, given those of the first and the last tick. */
    double position(double value, double first, double last) {
        return first + (last - first) * value / (step * steps);
    }
}
