package dev.tepui.storage.feature.backup.archiving;

/** Deletes the pool's old states from the object store. */
record PoolStateCleanup(ArchiveContext parts) implements ArchiveTask {
    private static final long PERIOD_MILLIS = 3_600_000;

    @Override
    public String name() {
        return "archive-state-cleanup";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public ArchiveThreads.Lane lane() {
        return ArchiveThreads.Lane.REMOVALS;
    }

    @Override
    public void run() {
        parts.location().files().deleteOldStates();
    }
}
