package dev.tepui.storage.model.command;

import dev.tepui.storage.model.comparison.ComparisonState;

/** Declares the {@link Command}s that compare the replicas of a group. From pool version 14. */
public sealed interface ComparisonCommands permits Command {
    /** A command that both the data groups and the catalogue apply. Returns {@code Reply.Done}. */
    sealed interface OfComparison extends Command {
        /** A former leader must not disturb the comparison of its successor. */
        @Override
        default boolean isForwardable() {
            return false;
        }
    }

    /** Makes each replica hold a snapshot of its store at this entry, of which the leader then requests digests. */
    record HoldSnapshot() implements OfComparison {}

    /** Replaces the state of the comparison, and releases the snapshots. */
    record RecordComparison(ComparisonState state) implements OfComparison {}
}
