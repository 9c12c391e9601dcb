package dev.tepui.storage.model.migration;

import dev.tepui.storage.model.item.Bytes;

/**
 * The runner's last checkpoint. The catalogue's group stores it apart from the table, so saving it changes no catalogue
 * version, and members do not hold it in memory.
 *
 * @param position where to resume, in the runner's own encoding; null to start from scratch, in which case the table
 *     may already have items
 */
public record MigrationCheckpoint(MigrationProgress progress, Bytes position) {

    /** Before the first checkpoint. */
    public static final MigrationCheckpoint NONE = new MigrationCheckpoint(MigrationProgress.NONE, null);

    /** The size limit of {@code position}. */
    public static final int POSITION_MAX_BYTES = 1 << 20;
}
