package dev.tepui.storage.model.command;

import dev.tepui.storage.model.pool.GroupLayout;
import java.util.List;

/** Declares the {@link Command}s that split a replication group. */
public sealed interface SplitCommands permits Command {
    /** A command of the group split protocol. See docs/decisions/sharding.md. */
    sealed interface OfSplitting extends Command {}

    /** One for the group that is split. */
    sealed interface OfParent extends OfSplitting, DataCommand {}

    /**
     * Catalogue: plans a split of a group at {@code firstHash}, the first hash of the new group. Returns
     * {@code Reply.Done}, or is rejected if a split is not possible now.
     */
    record BeginSplit(int group, int firstHash) implements OfSplitting, CatalogueCommand {}

    /**
     * Copies the next few records for a planned split, so that {@link SplitGroup} pauses the group only briefly. It is
     * rejected until the leader's copy is complete, and then returns {@code Reply.Done}.
     */
    record PrepareSplit(int child, int firstHash) implements OfParent {}

    /**
     * Splits this group. Returns {@code Reply.SplitAt}, also on a retry. It is rejected while transactions are in
     * progress in the group, which then pauses new ones for the split.
     *
     * @param child the new group, which starts with this group's state for the hashes from {@code firstHash} on
     * @param voters the members of this group and of the new one, as the consensus engine names them
     */
    record SplitGroup(int child, int firstHash, List<String> voters) implements OfParent {}

    /** Catalogue: records that a group has been split as planned. Returns {@code Reply.Done}. */
    record FinishSplit(GroupLayout.Split split) implements OfSplitting, CatalogueCommand {}

    /**
     * Catalogue: wraps a command that reports something about all groups, and returns its reply. It is rejected if
     * groups were missed or a split is in progress, and the sender then queries all groups again. As long as no group
     * has been split, the command may be sent unwrapped.
     *
     * @param groups the number of groups that were queried, counted from the first
     */
    record OfAllGroups(int groups, CatalogueCommand command) implements OfSplitting, CatalogueCommand {}
}
