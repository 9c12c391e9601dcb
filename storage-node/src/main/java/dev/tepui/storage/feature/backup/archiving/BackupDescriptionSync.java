package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Keeps the backup descriptions in the object store in sync with the catalogue, and removes expired backups. After a
 * pool is lost, its backups are found through these descriptions.
 */
final class BackupDescriptionSync implements ArchiveTask {
    private static final long PERIOD_MILLIS = 1_000;

    /** Sync interval while the catalogue's backups are unchanged; it only detects external changes to the store. */
    private static final long QUIET_MILLIS = 3_600_000;

    private final ArchiveContext parts;
    private List<Backup> seen;
    private long seenAtMillis;

    BackupDescriptionSync(ArchiveContext parts) {
        this.parts = parts;
    }

    @Override
    public Schedule schedule() {
        return new Schedule("archive-descriptions", PERIOD_MILLIS, ArchiveThreads.Lane.CATALOGUE);
    }

    @Override
    public boolean isNeededForRecovery() {
        return true;
    }

    @Override
    public void run() {
        Catalogue catalogue = parts.catalogue().current().get();
        List<Backup> now = catalogue.allBackups().toList();
        long millis = parts.scheduler().nowMillis();
        if (now.equals(seen)
                && millis - seenAtMillis < QUIET_MILLIS
                && expired(catalogue.backups()).isEmpty()) {
            return;
        }
        sync();
        seen = now;
        seenAtMillis = millis;
    }

    private void sync() {
        ForgottenBackups.adopt(parts);
        PoolFiles files = parts.location().files();
        Set<String> described = new HashSet<>(files.backupIds());
        // Read after the listing, because a description is written only for a backup that is in the catalogue.
        Catalogue catalogue = parts.latest();
        List<Backup> over = expired(catalogue.backups());
        for (Backup backup : over) {
            parts.threads().await(parts.groups().write(Replica.CATALOGUE, new Command.RemoveBackup(backup.id())));
        }
        for (Backup backup : catalogue.allBackups().toList()) {
            // A backup can fail after its description has been written.
            boolean known = backup.status() != Backup.Status.FAILED && described.remove(backup.id());
            if (!known && backup.isCompleted() && !over.contains(backup)) {
                files.put(backup.marked(false));
            }
        }
        described.forEach(files::deleteBackup);
    }

    private List<Backup> expired(SortedMap<String, Backup> backups) {
        long now = parts.catalogue().poolTime().millis().orElse(0);
        return backups.values().stream()
                .filter(backup -> backup.hasExpired(now))
                .toList();
    }
}
