package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.system.Measurement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of systems that take turns. Rows and columns keep the order of their first values. */
public final class TurnResults {
    private final Set<String> systems = new LinkedHashSet<>();
    private final Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();

    public void add(String figure, String system, double value) {
        System.err.printf(Locale.ROOT, "%s, %s: %,.1f%n", system, figure, value);
        systems.add(system);
        figures.computeIfAbsent(figure, row -> new HashMap<>())
                .computeIfAbsent(system, cell -> new ArrayList<>())
                .add(value);
    }

    /** The range of the turns shows which differences are significant. */
    public String markdown() {
        MarkdownTable table = new MarkdownTable(
                Stream.concat(Stream.of("Median (range)"), systems.stream()).toArray(String[]::new));
        figures.forEach((figure, values) -> table.add(
                "%s | %s",
                figure,
                systems.stream()
                        .map(system -> values.containsKey(system) ? summarize(values.get(system)) : "")
                        .collect(Collectors.joining(" | "))));
        return table.toString();
    }

    private static String summarize(List<Double> turns) {
        double median = Measurement.median(turns);
        String format = median < 100 ? "%,.1f (%,.1f to %,.1f)" : "%,.0f (%,.0f to %,.0f)";
        return String.format(Locale.ROOT, format, median, Collections.min(turns), Collections.max(turns));
    }
}
