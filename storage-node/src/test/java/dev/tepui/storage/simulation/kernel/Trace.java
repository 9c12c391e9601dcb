package dev.tepui.storage.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** What has happened in a simulation, for a reader. */
public final class Trace {
    private static final int SHOWN_LINES = 30;
    private static final int SHOWN_CHARACTERS = 240;

    private record Line(long micros, String process, Supplier<String> text) {
        @Override
        public String toString() {
            return "%s %-8s %s".formatted(time(micros), process, text.get());
        }
    }

    private final List<Line> lines = new ArrayList<>();

    /** Formats a simulated time in seconds. */
    public static String time(long micros) {
        return String.format(Locale.ROOT, "%10.4f", micros / 1e6);
    }

    void add(long micros, String process, Supplier<String> text) {
        lines.add(new Line(micros, process, text));
    }

    public List<String> lines() {
        return lines.stream().map(Line::toString).toList();
    }

    /** Returns the beginnings of the last lines. */
    public List<String> lastLines() {
        return lines.stream()
                .skip(Math.max(0, lines.size() - SHOWN_LINES))
                .map(Line::toString)
                .map(line -> line.substring(0, Math.min(line.length(), SHOWN_CHARACTERS)))
                .toList();
    }
}
