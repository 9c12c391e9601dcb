package dev.tepui.storage.model.table;

/**
 * One archive of a table: a copy of its items and changes in the object store.
 *
 * @param name the archive's name, unique within the table
 */
public record TableArchive(String name, Status status) {
    /** Ends the name of an archive with an undo log. On disk: never change. */
    public static final String UNDO_SUFFIX = "-undo";

    /** How far it is. */
    public enum Status {
        /** Not all groups capture changes for it yet. */
        STARTING,
        /** All groups capture changes for it. */
        ACTIVE,
        /** It is ending, but not all groups have been informed yet. */
        STOPPING
    }

    /** Whether groups must capture changes for it. */
    public boolean isWanted() {
        return status != Status.STOPPING;
    }

    /**
     * Whether the archive of that name has an undo log: its changes also hold the old items, so that a reader can roll
     * a full copy back to an earlier point in time. Backups have one from pool version 16.
     */
    public static boolean hasUndoLog(String name) {
        return name.endsWith(UNDO_SUFFIX);
    }
}
