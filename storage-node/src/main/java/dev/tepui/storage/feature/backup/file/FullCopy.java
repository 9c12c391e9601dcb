package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import java.util.UUID;

/**
 * Writes a full copy of a table's items in one group to the archive. The copy does not exist until {@link #finish} is
 * called; to abort it, drop the reference. Buffers a few MiB. Not thread-safe.
 */
public final class FullCopy {
    /** Uncompressed size of one object. Several are in memory at once, and the heap may be as small as 256 MiB. */
    static final int OBJECT_BYTES = 4 << 20;

    private final GroupDirectory directory;
    private final KeyCodec keys;
    private final Position from;
    private final String attempt;
    private final BinaryWriter content = new BinaryWriter(1 << 16);
    private Bytes last;
    private int objects;
    private long items;
    private long bytes;

    FullCopy(GroupDirectory directory, KeyCodec keys, Position from, UUID attempt) {
        this.attempt = attempt.toString().substring(0, 8);
        this.directory = directory;
        this.keys = keys;
        this.from = from;
    }

    /** Adds an item in the value encoding. Items must be added in the group's storage order: by hash, then by key. */
    public void add(Bytes item) {
        Bytes position = keys.positionOf(item);
        if (last != null && last.compareTo(position) >= 0) {
            throw new IllegalArgumentException("items out of order");
        }
        last = position;
        content.putBytes(position.array()).putBytes(item.array());
        items++;
        bytes += ItemCodec.sizeBytes(item.array());
        if (content.size() >= OBJECT_BYTES) {
            flush();
        }
    }

    /**
     * Commits the copy.
     *
     * @param firstMillis the earliest recovery point that this copy supports, in epoch milliseconds, a whole second.
     *     Every change that the copy may contain happened before it
     */
    public void finish(long firstMillis) {
        if (content.size() > 0) {
            flush();
        }
        directory.write(
                new ArchiveFile.Copy(from, attempt, firstMillis),
                new BinaryWriter(32).putVarint(objects).putVarint(items).putVarint(bytes));
    }

    /** Returns the size of the added items by DynamoDB's size rules. */
    public long bytes() {
        return bytes;
    }

    private void flush() {
        directory.write(new ArchiveFile.Items(from, attempt, objects), content);
        objects++;
        content.clear();
    }
}
