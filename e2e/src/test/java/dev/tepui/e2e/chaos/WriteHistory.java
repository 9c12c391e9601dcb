package dev.tepui.e2e.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tracks which writes may be the last one of each item. A write is ruled out once it was acknowledged before another
 * acknowledged write began. An unacknowledged write may take effect at any time. Thread-safe.
 */
final class WriteHistory {
    /** The state of an item that does not exist. The state of any other item is the ID of its last write. */
    static final long ABSENT = 0;

    /** @param id unique, and also the logical time at which the write began */
    record Write(long id, List<Integer> items, boolean deletes) {}

    private final Map<Write, Long> acknowledgedAt = new HashMap<>();
    private final Map<Integer, List<Write>> candidates = new HashMap<>();
    private long time;

    /** Starts with this many items, all absent. */
    WriteHistory(int items) {
        acknowledge(begin(IntStream.range(0, items).boxed().toList(), true));
    }

    synchronized Write begin(List<Integer> items, boolean deletes) {
        Write write = new Write(++time, items, deletes);
        items.forEach(item ->
                candidates.computeIfAbsent(item, key -> new ArrayList<>()).add(write));
        return write;
    }

    synchronized void acknowledge(Write write) {
        acknowledgedAt.put(write, ++time);
        for (int item : write.items()) {
            candidates.get(item).removeIf(other -> acknowledgedAt.getOrDefault(other, Long.MAX_VALUE) < write.id());
        }
    }

    synchronized Set<Long> possibleStates(int item) {
        return candidates.get(item).stream()
                .map(write -> write.deletes() ? ABSENT : write.id())
                .collect(Collectors.toSet());
    }
}
