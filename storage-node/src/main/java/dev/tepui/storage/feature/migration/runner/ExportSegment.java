package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import java.util.List;

/**
 * Reads one segment of an export, whose files are dealt out to the segments in turn. A cursor is the number of a file
 * and the number of its items that have been read, as varints. Not thread-safe. Blocking.
 */
final class ExportSegment implements AutoCloseable {
    /** Some items, possibly none, and the progress after them. */
    record Page(List<Item> items, Segment next) {}

    private final SourceExport export;
    private final int segment;
    private final int segments;
    private SourceExport.Items file;

    /** The cursor at which the open file continues; null if it must be opened again. */
    private Bytes fileCursor;

    ExportSegment(SourceExport export, int segment, int segments) {
        this.export = export;
        this.segment = segment;
        this.segments = segments;
    }

    /** Reads the page after a position. Reading a page again starts at the beginning of its file. */
    Page read(Segment at) {
        Bytes cursor = at.cursor() == null ? cursor(segment, 0) : at.cursor();
        BinaryReader in = new BinaryReader(cursor.array());
        int number = (int) in.getVarint();
        long skipped = in.getVarint();
        if (number >= export.files()) {
            return new Page(List.of(), at.after(null, 0));
        }
        if (!cursor.equals(fileCursor)) {
            close();
            file = export.open(number, skipped);
        }
        fileCursor = null;
        List<Item> items = file.next();
        if (items.isEmpty()) {
            return new Page(items, at.after(cursor(number + segments, 0), 0));
        }
        fileCursor = cursor(number, skipped + items.size());
        return new Page(items, at.after(fileCursor, items.size()));
    }

    private static Bytes cursor(int file, long items) {
        return new Bytes(new BinaryWriter(16).putVarint(file).putVarint(items).toByteArray());
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
        file = null;
        fileCursor = null;
    }
}
