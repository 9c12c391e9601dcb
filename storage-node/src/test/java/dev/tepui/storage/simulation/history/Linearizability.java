package dev.tepui.storage.simulation.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches for an order of requests that respects real time and explains every response. It is a depth-first search
 * that remembers dead ends. Requests with an unknown outcome are tried last, because most never take effect.
 */
final class Linearizability {
    private static final int SHOWN_REQUESTS = 12;

    private record Position(BitSet done, Map<String, Version> items) {}

    private final List<Request> completed;
    private final List<Request> unknown;

    /** For each position, the sets of unknown requests that had been used up when the search was there. */
    private final Map<Position, List<BitSet>> visited = new HashMap<>();

    private Position furthest = new Position(new BitSet(), Map.of());

    private Linearizability(List<Request> history) {
        List<Request> sorted = history.stream()
                .sorted(Comparator.comparingLong(Request::beginMicros))
                .toList();
        completed = sorted.stream().filter(request -> !request.isUnknown()).toList();
        unknown = sorted.stream().filter(Request::isUnknown).toList();
    }

    /** Describes where the search ends if there is no such order. All items are absent at first. */
    static Optional<String> violation(List<Request> history) {
        Linearizability search = new Linearizability(history);
        return search.succeedsFrom(search.furthest, new BitSet()) ? Optional.empty() : Optional.of(search.describe());
    }

    private boolean succeedsFrom(Position position, BitSet used) {
        BitSet done = position.done();
        if (done.cardinality() == completed.size()) {
            return true;
        }
        if (!isNew(position, used)) {
            return false;
        }
        furthest = done.cardinality() > furthest.done().cardinality() ? position : furthest;
        long deadline = deadline(done);
        int[] candidates = remaining(done)
                .takeWhile(index -> completed.get(index).beginMicros() <= deadline)
                .toArray();
        for (int index : candidates) {
            // A read that fits now cannot be needed later, so there is no alternative to try.
            if (completed.get(index).isRead() && completed.get(index).applyTo(position.items()) != null) {
                return succeedsFrom(new Position(with(done, index), position.items()), used);
            }
        }
        for (int index : candidates) {
            Map<String, Version> after = completed.get(index).applyTo(position.items());
            if (after != null && succeedsFrom(new Position(with(done, index), after), used)) {
                return true;
            }
        }
        for (int index = 0; index < unknown.size() && unknown.get(index).beginMicros() <= deadline; index++) {
            Map<String, Version> after =
                    used.get(index) ? null : unknown.get(index).applyTo(position.items());
            if (after != null && succeedsFrom(new Position(done, after), with(used, index))) {
                return true;
            }
        }
        return false;
    }

    /** A visit with fewer used requests has had all the choices of this one. */
    private boolean isNew(Position position, BitSet used) {
        List<BitSet> earlier = visited.computeIfAbsent(position, first -> new ArrayList<>());
        return earlier.stream().noneMatch(before -> before.stream().allMatch(used::get)) && earlier.add(used);
    }

    private IntStream remaining(BitSet done) {
        return IntStream.range(done.nextClearBit(0), completed.size()).filter(index -> !done.get(index));
    }

    private long deadline(BitSet done) {
        return remaining(done)
                .mapToLong(index -> completed.get(index).endMicros())
                .min()
                .orElseThrow();
    }

    private static BitSet with(BitSet set, int index) {
        BitSet changed = (BitSet) set.clone();
        changed.set(index);
        return changed;
    }

    private String describe() {
        long deadline = deadline(furthest.done());
        List<String> ordered = furthest.done().stream()
                .mapToObj(index -> "  done " + completed.get(index))
                .toList();
        Stream<String> open = Stream.concat(remaining(furthest.done()).mapToObj(completed::get), unknown.stream())
                .filter(request -> request.beginMicros() <= deadline)
                .map(request -> "  open " + request);
        return "no order continues from " + furthest.items() + "\n"
                + Stream.concat(ordered.stream().skip(Math.max(0, ordered.size() - SHOWN_REQUESTS)), open)
                        .collect(Collectors.joining("\n"));
    }
}
