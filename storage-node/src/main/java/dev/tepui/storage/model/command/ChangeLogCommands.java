package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.VersioningSettings;
import java.util.List;

/** Declares the {@link Command}s that manage a table's change log in a data group, feed its indexes and drop it. */
public sealed interface ChangeLogCommands permits Command {
    /** A command for the change log and its consumers. */
    sealed interface OfChangeLog extends DataCommand {}

    /**
     * Deletes this group's data of a table and its local secondary indexes, and rejects all later writes to it.
     *
     * @param numbers how many table numbers the table uses, see
     *     {@link dev.tepui.storage.model.table.Table#numbersTaken}
     */
    record DropTable(int table, int numbers) implements OfChangeLog {}

    /**
     * Sets the captures of a table. The group records the table's changes for each consumer for as long as
     * {@code wishes} lists it.
     *
     * @param version increases with every change of the list; an outdated version changes nothing
     * @param stamping the settings for version timestamps from now on; null if the table is not replicated to other
     *     regions. From pool version 6
     */
    record CaptureTable(int table, long version, List<Capture.Spec> wishes, VersioningSettings stamping)
            implements OfChangeLog {}

    /** Trims a table's change log up to a position. */
    record TrimChanges(int table, Position upTo) implements OfChangeLog {}

    /** Records that all changes up to a position have been delivered to the consumer of a capture. */
    record PassChanges(int table, String capture, Position upTo) implements OfChangeLog {
        /** A new leader may be repeating these changes, and nothing may overtake or trim them meanwhile. */
        @Override
        public boolean isForwardable() {
            return false;
        }
    }

    /** Records why delivery to a capture's consumer fails, in human-readable form, until the next delivery. */
    record NoteFailure(int table, String capture, String reason) implements OfChangeLog {}

    /**
     * Records a page of a table's current items in the change log, for a consumer that needs a backfill of existing
     * items. For a global table, deleted items are recorded too.
     *
     * @param capture the consumer's capture
     * @param after the position up to which items have been recorded; if it differs from the group's, the command is a
     *     duplicate and changes nothing
     * @param places the items' positions (hash and key), in order; some items may have been deleted since
     * @param through the position up to which {@code places} is complete; null if nothing follows
     * @param maxBytes the page ends early when its items reach this size, because they may have grown since it was read
     */
    record RecordItems(int table, String capture, Bytes after, List<Bytes> places, Bytes through, int maxBytes)
            implements OfChangeLog {

        /** The only size before pool version 14. */
        public static final int UNLIMITED = Integer.MAX_VALUE;
    }

    /**
     * Applies item changes from another group to this group's entries of a global secondary index.
     *
     * @param index the index's number
     * @param source the group that holds the items
     * @param upTo the source position up to which all changes relevant to this group are in {@code changes} or were
     *     sent earlier
     * @param changes the entry changes in position order
     */
    record ChangeIndex(int index, int source, Position upTo, List<EntryChange> changes) implements OfChangeLog {}

    /**
     * An inserted, updated or deleted entry of a global secondary index.
     *
     * @param position the position of the item's change
     * @param entry the entry in the value encoding, or null if it is deleted
     */
    record EntryChange(Position position, int hash, Bytes key, Bytes entry) {}
}
