package dev.tepui.storage.feature.backup.archiving;

/** Deletes the pool's old states from the object store. */
record PoolStateCleanup(ArchiveContext parts) implements ArchiveTask {
    private static final long PERIOD_MILLIS = 3_600_000;

    @Override
    public Schedule schedule() {
        return new Schedule("archive-state-cleanup", PERIOD_MILLIS, ArchiveThreads.Lane.REMOVALS);
    }

    @Override
    public void run() {
        parts.location().files().deleteOldStates();
    }
}
