package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.List;

/** Copies a table's change log in one group to the archive, in objects of a few MiB. */
final class ChangeArchiver {
    /** Uncompressed size of one object. */
    private static final long OBJECT_BYTES = 4 << 20;

    /** After this many bytes, other tables get their turn. */
    private static final long TURN_BYTES = 64 << 20;

    /** Overhead of a change in addition to its key and item. A deletion has no item, and there may be millions. */
    private static final int CHANGE_BYTES = 64;

    /**
     * The progress of one run.
     *
     * @param upTo the end of the last object. A range without changes produces no object, so the next object starts
     *     here
     * @param complete whether all changes up to the goal are in the store
     * @param objects the number of objects written
     */
    record RunResult(Position upTo, boolean complete, int objects) {}

    private final ArchiveContext parts;
    private final GroupReader group;
    private final Table table;
    private final ArchiveWriter writer;
    private final List<Change> gathered = new ArrayList<>();
    private long gatheredBytes;
    private int objects;

    ChangeArchiver(ArchiveContext parts, GroupReader group, Table table, ArchiveWriter writer) {
        this.parts = parts;
        this.group = group;
        this.table = table;
        this.writer = writer;
    }

    /**
     * Copies changes until all up to {@code goal} are in the store, or until it is another table's turn. Blocks.
     *
     * @param from the end of the last object
     * @param lastMillis a time such that all earlier changes precede the goal; 0 if unknown
     */
    RunResult run(Position from, Position goal, long lastMillis) {
        Position written = from;
        Position read = from;
        long bytes = 0;
        while (goal.isAfter(read) && bytes < TURN_BYTES) {
            ReadReply.ChangesAre page = group.changes(table.number(), read);
            // Trimmed changes were copied by another leader. An object without them would wrongly claim that the range
            // is empty.
            if (page == null
                    || !page.upTo().isAfter(read)
                    || page.captures().trimmed().isAfter(read)) {
                break;
            }
            read = page.upTo();
            gathered.addAll(page.changes());
            long pageBytes = bytes(page.changes());
            gatheredBytes += pageBytes;
            bytes += pageBytes;
            boolean last = !goal.isAfter(read) || bytes >= TURN_BYTES;
            if (gatheredBytes >= OBJECT_BYTES || last && !gathered.isEmpty()) {
                writer.changes(written, read, goal.isAfter(read) ? 0 : lastMillis, gathered);
                parts.observer().copied(table.name(), gatheredBytes);
                written = read;
                objects++;
                gathered.clear();
                gatheredBytes = 0;
            }
        }
        return new RunResult(written, !goal.isAfter(read), objects);
    }

    private static long bytes(List<Change> changes) {
        return changes.stream()
                .mapToLong(change -> CHANGE_BYTES + change.key().array().length + change.imageBytes())
                .sum();
    }
}
