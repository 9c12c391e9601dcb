package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.FullCopy;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Costs;
import java.util.function.BooleanSupplier;

/**
 * Copies all items of a table in one group, page by page, while clients write. The copy is therefore not a
 * point-in-time snapshot; replaying the changes after its start position makes it consistent. It is usable for recovery
 * points after the group's time at its end, because it may contain any change up to then.
 */
final class FullCopyWriter {
    private static final long SECOND_MILLIS = 1_000;

    /**
     * The result of a full copy.
     *
     * @param firstMillis the earliest recovery point for which it is usable
     * @param items the item count at its start position
     * @param bytes the copied size by DynamoDB's size rules
     */
    record CopyResult(long firstMillis, long items, long bytes) {}

    private final ArchiveContext parts;
    private final GroupReader group;
    private final Table table;
    private final ArchiveWriter writer;

    FullCopyWriter(ArchiveContext parts, GroupReader group, Table table, ArchiveWriter writer) {
        this.parts = parts;
        this.group = group;
        this.table = table;
        this.writer = writer;
    }

    /**
     * Blocks until the copy is in the store. The group must already retain changes for the archive.
     *
     * <p>A group that splits during the copy no longer serves the range. So a copy that starts before a split has
     * everything that the group owned until then, and one that starts after it has the remaining range: the range is
     * determined first, and a node that knows the new layout never gets an older response from the group.
     *
     * @param wanted polled during the copy; false cancels it
     * @return null if the copy was cancelled, the table was deleted, or the group was split
     */
    CopyResult run(BooleanSupplier wanted) {
        KeyCodec.Range next = group.owned();
        GroupReader.ItemCount began = group.count(table.number());
        FullCopy copy = writer.copy(
                KeyCodec.of(table), began.at(), parts.scheduler().machine().uuid());
        while (next != null) {
            ReadReply.Page page = group.items(table.number(), next);
            if (page == null || !wanted.getAsBoolean()) {
                return null;
            }
            page.items().forEach(copy::add);
            parts.observer().copied(table.name(), page.scannedBytes());
            next = page.lastKey() == null ? null : new KeyCodec.Range(KeyCodec.after(page.lastKey()), next.to());
            if (next != null) {
                parts.threads()
                        .pace(Costs.ofRead(page.items().size(), page.scannedBytes())
                                + Costs.ofBytes(page.scannedBytes()));
            }
        }
        long firstMillis = Math.max(group.time().millis() + SECOND_MILLIS, thisSecond());
        // A new leader deletes unfinished copies.
        if (!wanted.getAsBoolean()) {
            return null;
        }
        copy.finish(firstMillis);
        return new CopyResult(firstMillis, began.items(), copy.bytes());
    }

    /** Uses the pool's time, because a group without a recent time mark would date the copy too early. */
    private long thisSecond() {
        long now = parts.catalogue().poolTime().millis().orElse(0);
        return now - now % SECOND_MILLIS;
    }
}
