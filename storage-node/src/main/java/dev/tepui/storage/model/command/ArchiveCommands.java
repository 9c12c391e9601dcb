package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;

/** Declares the {@link Command}s that record archiving progress and load restored items in a data group. */
public sealed interface ArchiveCommands permits Command {
    /** A data group command for archiving or restoring tables. */
    sealed interface OfArchiving extends DataCommand {}

    /**
     * Advances the group time, which never decreases. All later log entries count as later than it.
     *
     * @param atMillis epoch milliseconds: a whole second of the pool clock, or the recovery point of a backup
     */
    record MarkTime(long atMillis) implements OfArchiving {}

    /** Records the archiving progress of tables. Changes that no other consumer needs may then be trimmed. */
    record NoteArchived(List<ArchiveProgress> progress) implements OfArchiving {}

    /**
     * Replaces the known gaps of an archive for which the group has recorded progress. From pool version 9.
     *
     * @param inspected the position up to which the check has followed the group's changes. The result is ignored if
     *     later changes have been skipped. Only START before pool version 16
     */
    record NoteGaps(int table, String archive, List<ArchiveGap> gaps, Position inspected) implements OfArchiving {
        /** The result for an archive whose backlog has never been skipped. */
        public NoteGaps(int table, String archive, List<ArchiveGap> gaps) {
            this(table, archive, gaps, Position.START);
        }
    }

    /**
     * Releases all changes that an archive has not received yet, and opens a gap in its recovery window. From pool
     * version 16.
     *
     * @param passed the expected position of the archive's capture; if it has advanced since, nothing changes
     * @param idleUpTo the table has no change after {@code passed} and up to this position
     */
    record SkipBacklog(int table, String archive, Position passed, Position idleUpTo) implements OfArchiving {}

    /**
     * Stores the initial items of a table that is being loaded. Rejected once the group has received the table's
     * captures, because clients may write from then on. Idempotent.
     *
     * @param indexes the table's local secondary indexes, or null if it has none
     */
    record LoadItems(int table, List<LoadedItem> items, LocalIndexes indexes) implements OfArchiving {}

    /**
     * Stores all initial items in a range of a table or global index, without reading the store. Positions that an
     * earlier run has loaded are skipped, so runs may repeat and overlap. Rejected if the group may have items from
     * another source. From pool version 16.
     *
     * @param number the number of the table itself, or of its index
     * @param range empty if the run only reports progress
     * @param items the packed {@link SortedItem}s, in ascending order
     * @param indexes the table's local secondary indexes; null if it has none, or if an index is loaded
     * @param sortedPercent see {@link LoadedRanges}
     */
    record LoadRun(int table, int number, KeyCodec.Range range, Bytes items, LocalIndexes indexes, int sortedPercent)
            implements OfArchiving {}

    /** An item in the value encoding, with its hash and key. */
    record LoadedItem(int hash, Bytes key, Bytes item) {}
}
