package dev.tepui.storage.model.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The stream sinks of a table, including those being stopped. Immutable. Pure.
 *
 * @param all the sinks; the desired ones have unique names
 */
public record StreamSinks(List<TableSink> all) {
    /** No sinks. */
    public static final StreamSinks NONE = new StreamSinks(List.of());

    /** Returns the sinks that are not being stopped. */
    public List<TableSink> wanted() {
        return all.stream().filter(TableSink::isWanted).toList();
    }

    /** Whether all groups know the desired sinks. */
    public boolean areSettled() {
        return all.stream().allMatch(TableSink::isSettled);
    }

    /**
     * Returns the sinks for a desired list: new ones start and the others stop. A stopping sink is unrelated to a new
     * one of the same name.
     *
     * @param version the resulting version of the table's consumers
     */
    StreamSinks withDesired(List<StreamSink> sinks, long version) {
        // Sorted, so that the order is the same on every replica.
        SortedMap<String, TableSink> present = new TreeMap<>();
        wanted().forEach(sink -> present.put(sink.name(), sink));
        List<TableSink> after = new ArrayList<>();
        for (StreamSink sink : sinks) {
            TableSink same = present.remove(sink.name());
            after.add(same == null ? new TableSink(sink, version, TableSink.Status.STARTING) : same.with(sink));
        }
        present.values().forEach(gone -> after.add(gone.with(TableSink.Status.STOPPING)));
        all.stream().filter(sink -> !sink.isWanted()).forEach(after::add);
        return new StreamSinks(List.copyOf(after));
    }

    /**
     * Gives each sink that the desired list lacks the name of a new one with the same destination and starting
     * position, so that {@link #withDesired} treats it as changed. Sinks that select the same changes are paired first.
     */
    StreamSinks withNamesOf(List<StreamSink> desired) {
        return withNamesOf(desired, (one, other) -> one.selection().equals(other.selection()))
                .withNamesOf(desired, (one, other) -> true);
    }

    private StreamSinks withNamesOf(List<StreamSink> desired, BiPredicate<StreamSink, StreamSink> isAlike) {
        List<StreamSink> added = new ArrayList<>(desired);
        wanted().forEach(sink -> added.removeIf(other -> other.name().equals(sink.name())));
        List<TableSink> after = new ArrayList<>();
        for (TableSink sink : all) {
            boolean isOmitted = sink.isWanted()
                    && desired.stream().noneMatch(other -> other.name().equals(sink.name()));
            Optional<StreamSink> successor = added.stream()
                    .filter(other -> isOmitted && continues(sink.sink(), other) && isAlike.test(sink.sink(), other))
                    .findFirst();
            successor.ifPresent(added::remove);
            after.add(successor
                    .map(other -> sink.with(sink.sink().withName(other.name())))
                    .orElse(sink));
        }
        return new StreamSinks(List.copyOf(after));
    }

    private static boolean continues(StreamSink earlier, StreamSink later) {
        return earlier.start() == later.start()
                && earlier.endpoint()
                        .target()
                        .describe()
                        .equals(later.endpoint().target().describe());
    }

    /** Returns the sinks after all groups have been informed of the desired ones. */
    StreamSinks settled() {
        return new StreamSinks(wanted().stream()
                .map(sink -> sink.with(TableSink.Status.ACTIVE))
                .toList());
    }
}
