package dev.tepui.e2e.chaos;

import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;

/** Prints the events of a run, and keeps the latest for the failure message. Thread-safe. */
final class Journal {
    private static final int KEPT = 30;

    private final Deque<String> recent = new ArrayDeque<>();

    synchronized void add(Object event) {
        String line = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS) + " " + event;
        System.out.println(line);
        recent.add(line);
        if (recent.size() > KEPT) {
            recent.remove();
        }
    }

    synchronized String recent() {
        return String.join("\n", recent);
    }
}
