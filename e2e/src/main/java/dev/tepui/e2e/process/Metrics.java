package dev.tepui.e2e.process;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one Prometheus scrape.
 *
 * @param series the values, keyed by name and labels as they appear in the scrape
 */
public record Metrics(Map<String, Double> series) {
    /** Reads Prometheus' text format. */
    public static Metrics parse(String text) {
        Map<String, Double> series = new HashMap<>();
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int end = line.lastIndexOf(' ');
            series.put(
                    line.substring(0, end),
                    Double.valueOf(line.substring(end + 1).replace("Inf", "Infinity")));
        });
        return new Metrics(series);
    }

    /**
     * Sums all series that have the name and all the labels, each written as {@code name="value"}. Returns 0 if none
     * matches.
     */
    public double sum(String name, String... labels) {
        return series.entrySet().stream()
                .filter(entry -> entry.getKey().equals(name) || entry.getKey().startsWith(name + "{"))
                .filter(entry -> List.of(labels).stream().allMatch(entry.getKey()::contains))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }
}
