package dev.tepui.storage.model.pool;

/**
 * The features of the newest {@link PoolVersion}, which members may use only once all of them support it. Each release
 * replaces the list.
 */
public enum PoolFeature {
    /** Deleted tables and backups can be kept. A deleted table's sinks drain, and its streams outlive it. */
    UNDOABLE_DELETIONS,
    /** A renamed sink continues from its position. */
    SINK_RENAMES,
    /** An archive's backlog can be skipped, which leaves a gap in the recovery window. */
    SKIPPED_BACKLOGS,
    /** A data key whose object is locked gets its new wrappings in further objects. */
    KEY_SUPPLEMENTS,
    /** A backup holds the state at its request, or fails. */
    BACKUP_UNDO_LOGS,
    /** Restores, imports and new global indexes are loaded in sorted runs. */
    SORTED_LOADS,
    /** A log entry that deletes expired items is limited by their size, so it can list many. */
    LARGE_SWEEPS,
    /** Jobs can inspect and undo a table's changes. */
    CHANGE_JOBS,
    /** A table can be restored from the archive of another pool or account. */
    CLONES;

    /** A literal, because a transition of an old log must keep its result when a later release adds a version. */
    private static final int SINCE = 16;

    /** Whether a pool of that version has this feature. */
    public boolean isIn(int poolVersion) {
        return poolVersion >= SINCE;
    }
}
