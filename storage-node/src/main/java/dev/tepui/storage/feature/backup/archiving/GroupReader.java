package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;

/**
 * A blocking client for one group, used by archiving tasks. Its reads are strongly consistent: they include every write
 * acknowledged before.
 */
record GroupReader(Groups groups, ArchiveThreads threads, int group) {
    /** Upper bound of a group's in-flight transactions; exceeded only during a fault. */
    static final int PREPARED_MAX = 10_000;

    private static final long SECOND_MILLIS = 1_000;
    private static final int COUNTS_MAX = 50;

    private static final int PAGE_ITEMS = 1_000;
    private static final int PAGE_BYTES = 256 << 10;

    /** The time in the group's log, rounded down to a whole second. */
    ReadReply.TimeIs time() {
        ReadReply.TimeIs exact = (ReadReply.TimeIs) read(new Read.GetTime(PREPARED_MAX));
        return new ReadReply.TimeIs(exact.index(), exact.millis() - exact.millis() % SECOND_MILLIS, exact.prepared());
    }

    /** Returns the capture that retains the group's changes for an archive; null if the group does not retain them. */
    Capture capture(int table, String archive) {
        Capture capture = read(new Read.GetCaptures(table)) instanceof ReadReply.CapturesAre known
                ? known.captures().find(ArchiveProgress.captureOf(archive))
                : null;
        return capture != null && capture.isDelivered() ? capture : null;
    }

    /** Returns an archive's progress; null if none has been recorded yet. */
    ArchiveProgress progress(int table, String archive) {
        return read(new Read.GetArchives(table)) instanceof ReadReply.ArchivesAre known ? known.find(archive) : null;
    }

    /** Returns a page of the changes after a position; null if the table was deleted. */
    ReadReply.ChangesAre changes(int table, Position after) {
        return read(new Read.GetChanges(table, after, PAGE_ITEMS, PAGE_BYTES)) instanceof ReadReply.ChangesAre page
                ? page
                : null;
    }

    /**
     * Returns a page of the items in a range; null if the table was deleted, or if the group has split and no longer
     * owns the whole range.
     */
    ReadReply.Page items(int table, KeyCodec.Range range) {
        Read.GetRange get =
                new Read.GetRange(table, range.from(), range.to(), Read.Direction.FORWARD, PAGE_ITEMS, PAGE_BYTES);
        return read(new Read.CopyRange(get)) instanceof ReadReply.Page page ? page : null;
    }

    /**
     * Returns a table's item count in the group and the log position of that count. Retries until no change of the
     * table intervenes; after too many attempts, the count is approximate.
     */
    ItemCount count(int table) {
        for (int attempt = 1; ; attempt++) {
            long before = time().index();
            long items = read(new Read.GetStatistics(table)) instanceof ReadReply.StatisticsAre known
                    ? known.itemCount()
                    : 0;
            long after = time().index();
            ReadReply.ChangesAre page = changes(table, Position.endOf(before));
            boolean still = page == null
                    || page.changes().isEmpty()
                    || page.changes().getFirst().position().index() > after;
            if (still || attempt == COUNTS_MAX) {
                return new ItemCount(Position.endOf(before), items);
            }
        }
    }

    /** The item count after all changes up to a position. */
    record ItemCount(Position at, long items) {}

    /** Returns the table's size in the group. */
    long bytes(int table) {
        return read(new Read.GetStatistics(table)) instanceof ReadReply.StatisticsAre known ? known.sizeBytes() : 0;
    }

    /** Returns the key range that the group owns, according to this node's layout. */
    KeyCodec.Range owned() {
        GroupLayout layout = groups.layout();
        return KeyCodec.hashes(layout.firstHash(group), layout.lastHash(group));
    }

    /**
     * Returns whether the group has split and this node does not know the new group yet. Other nodes may already write
     * to it.
     */
    boolean isBeingSplit() {
        // No item has this key. A single-item read would be served by the new group instead.
        ItemKey last = new ItemKey(1, groups.layout().lastHash(group), new Bytes(new byte[0]));
        return read(new Read.GetItems(List.of(last))) instanceof ReadReply.Moved;
    }

    /** Proposes a command to the group and waits until it is applied. */
    void write(Command command) {
        Reply reply = threads.await(groups.write(group, command));
        if (!(reply instanceof Reply.Done) && !(reply instanceof Reply.NoSuchTable)) {
            throw new IllegalStateException("unexpected reply from group " + group + ": " + reply);
        }
    }

    private ReadReply read(Read read) {
        return threads.await(groups.read(group, read, true));
    }
}
