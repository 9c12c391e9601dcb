package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.pool.control.catalogue.BackupBarrier;

/** Fixes the recovery point of a backup whose request was interrupted, or fails the backup if that is too late. */
record BackupStarter(ArchiveContext parts) implements ArchiveTask {
    private static final long PERIOD_MILLIS = 1_000;

    @Override
    public Schedule schedule() {
        return new Schedule("backup-start", PERIOD_MILLIS, ArchiveThreads.Lane.LOCAL);
    }

    @Override
    public void run() {
        Catalogue catalogue = parts.catalogue().current().get();
        BackupBarrier barrier =
                new BackupBarrier(parts.groups(), parts.catalogue().poolTime());
        catalogue.backups().values().stream()
                .filter(Backup::awaitsTime)
                .forEach(backup -> parts.threads().await(barrier.place(backup, catalogue)));
    }
}
