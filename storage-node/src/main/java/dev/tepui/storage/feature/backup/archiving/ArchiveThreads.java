package dev.tepui.storage.feature.backup.archiving;

import java.util.concurrent.CompletionStage;

/**
 * Dedicated threads for archiving tasks, which block on the object store and on groups. It is a port so that tests can
 * control time.
 */
public interface ArchiveThreads {
    /** Classes of work that must not wait for each other. */
    enum Lane {
        /** Changes of all tables. */
        CHANGES,
        /** Full copies that take seconds. */
        SMALL_COPIES,
        /** Full copies that may take hours. */
        LARGE_COPIES,
        /** Short tasks of the catalogue's leader. */
        CATALOGUE,
        /** Backup completion. Counting a backup's items takes as long as reading all changes made during the backup. */
        BACKUPS,
        /** Removal of files. */
        REMOVALS,
        /** Work that never calls the object store and must continue while the store is unresponsive. */
        LOCAL
    }

    /** Queues a task on a lane. The task is dropped during shutdown. Non-blocking. */
    void execute(Lane lane, Runnable task);

    /**
     * Blocks a task on these threads until the stage completes, and returns its result.
     *
     * @throws RuntimeException the failure of the stage
     */
    <T> T await(CompletionStage<T> stage);

    /** Pays for a step of a full copy from the background budget, and blocks until the next may begin. */
    void pace(long micros);
}
