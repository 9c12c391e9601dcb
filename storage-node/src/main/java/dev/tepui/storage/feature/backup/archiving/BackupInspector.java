package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchiveInspection;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks in turn that the object store still holds each completed backup, and marks it as DAMAGED or AVAILABLE. It
 * starts with the newest. The pace bounds the number of requests, whatever the number of backups and groups.
 */
final class BackupInspector implements ArchiveTask {
    private static final Logger LOG = LoggerFactory.getLogger(BackupInspector.class);
    private static final long MILLIS_PER_GROUP = 5_000;

    private final ArchiveContext parts;
    /** The ID of the backup that was checked last; null before the first. */
    private String lastId;

    private long dueMillis = Long.MIN_VALUE;

    BackupInspector(ArchiveContext parts) {
        this.parts = parts;
    }

    @Override
    public Schedule schedule() {
        return new Schedule("backup-inspection", MILLIS_PER_GROUP, ArchiveThreads.Lane.REMOVALS);
    }

    @Override
    public void run() {
        Catalogue catalogue = parts.catalogue().current().get();
        long now = parts.scheduler().nowMillis();
        if (now < dueMillis) {
            return;
        }
        List<Backup> completed = catalogue.backups().reversed().values().stream()
                .filter(Backup::isCompleted)
                .toList();
        if (completed.isEmpty()) {
            return;
        }
        Backup next = completed.stream()
                .filter(backup -> lastId == null || backup.id().compareTo(lastId) < 0)
                .findFirst()
                .orElse(completed.getFirst());
        lastId = next.id();
        dueMillis = now + MILLIS_PER_GROUP * next.archive().layout().count();
        inspect(next);
    }

    private void inspect(Backup backup) {

        boolean isDamaged = IntStream.range(0, backup.archive().layout().count())
                .anyMatch(group -> ArchiveInspection.isDamaged(
                        parts.location().store(), backup.archive(), group, backup.atMillis()));
        if (isDamaged == (backup.status() == Backup.Status.DAMAGED)) {
            return;
        }
        // A backup that was deleted during the check is not found, which is no reason for a warning.
        if (parts.threads()
                                .await(parts.groups()
                                        .write(Replica.CATALOGUE, new Command.MarkBackup(backup.id(), isDamaged)))
                        instanceof Reply.BackupIs
                && isDamaged) {
            LOG.warn(
                    "objects of a backup are missing table={} backup={}",
                    backup.table().name(),
                    backup.id());
        }
    }
}
