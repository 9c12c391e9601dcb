package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;

/** Declares the {@link Command}s that record archiving progress and load restored items in a data group. */
public sealed interface ArchiveCommands permits Command {
    /** A data group command for archiving or restoring tables. */
    sealed interface OfArchiving extends DataCommand {}

    /**
     * Advances the group time, which never decreases. All later log entries count as later than it.
     *
     * @param atMillis the pool clock's time, epoch milliseconds, a whole second
     */
    record MarkTime(long atMillis) implements OfArchiving {}

    /** Records the archiving progress of tables. Changes that no other consumer needs may then be trimmed. */
    record NoteArchived(List<ArchiveProgress> progress) implements OfArchiving {}

    /** Replaces the known gaps of an archive for which the group has recorded progress. From pool version 9. */
    record NoteGaps(int table, String archive, List<ArchiveGap> gaps) implements OfArchiving {}

    /**
     * Stores the initial items of a table that is being loaded. Rejected once the group has received the table's
     * captures, because clients may write from then on. Idempotent.
     *
     * @param indexes the table's local secondary indexes, or null if it has none
     */
    record LoadItems(int table, List<LoadedItem> items, LocalIndexes indexes) implements OfArchiving {}

    /** An item in the value encoding, with its hash and key. */
    record LoadedItem(int hash, Bytes key, Bytes item) {}
}
