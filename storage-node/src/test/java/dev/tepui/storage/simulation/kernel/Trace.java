package dev.tepui.storage.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What has happened in a simulation, for a reader. */
public final class Trace {
    private record Line(long micros, String process, String text) {
        @Override
        public String toString() {
            return "%s %-8s %s".formatted(time(micros), process, text);
        }
    }

    private final List<Line> lines = new ArrayList<>();

    /** Formats a simulated time in seconds. */
    public static String time(long micros) {
        return String.format(Locale.ROOT, "%10.4f", micros / 1e6);
    }

    void add(long micros, String process, String text) {
        lines.add(new Line(micros, process, text));
    }

    public List<String> lines() {
        return lines.stream().map(Line::toString).toList();
    }
}
