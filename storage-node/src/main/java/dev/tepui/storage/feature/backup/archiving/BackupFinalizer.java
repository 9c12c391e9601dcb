package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchivedItemCounter;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes on-demand backups. A backup is complete when every group's part of the archive has a full copy, and all
 * changes up to the end of that copy and up to the recovery point. Without an undo log, the recovery point is the end
 * of the last copy.
 */
final class BackupFinalizer implements ArchiveTask {
    private static final Logger LOG = LoggerFactory.getLogger(BackupFinalizer.class);
    private static final long PERIOD_MILLIS = 200;

    private final ArchiveContext parts;
    private final ArchivedItemCounter counter;

    BackupFinalizer(ArchiveContext parts, ScratchSpace.Factory scratch) {
        this.parts = parts;
        this.counter = new ArchivedItemCounter(parts.location().store(), scratch);
    }

    @Override
    public Schedule schedule() {
        return new Schedule("archive-backup-finishing", PERIOD_MILLIS, ArchiveThreads.Lane.BACKUPS);
    }

    @Override
    public void run() {
        RuntimeException first = null;
        for (Backup backup : parts.catalogue().current().get().backups().values()) {
            try {
                if (backup.status() == Backup.Status.CREATING && !backup.awaitsTime()) {
                    finishIfComplete(backup);
                }
            } catch (RuntimeException failure) {
                // A backup that cannot complete because of a damaged file must not block the others.
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    private void finishIfComplete(Backup backup) {
        GroupLayout layout = parts.groups().layout();
        List<ArchiveProgress> groups = progress(backup, layout.count());
        Command.FinishBackup finish = finishCommand(backup.id(), backup.atMillis(), groups);
        if (finish != null) {
            // The count is exact, so that a user who restores the backup can verify that none is missing.
            long items = counter.at(
                    backup.archive().endingAt(finish.ends()),
                    groups.stream().map(ArchiveProgress::items).toList(),
                    finish.atMillis());
            finish(
                    layout,
                    backup,
                    new Command.FinishBackup(finish.id(), finish.atMillis(), items, finish.bytes(), finish.ends()));
        }
    }

    /** Returns each group's progress in the archive; null if a group has none yet. */
    private List<ArchiveProgress> progress(Backup backup, int count) {
        Read read = new Read.GetArchives(backup.table().number());
        List<ArchiveProgress> all = new ArrayList<>();
        for (int group = 0; group < count; group++) {
            // A slightly stale read is sufficient, because progress never goes back.
            ReadReply reply = parts.threads().await(parts.groups().read(group, read, false));
            ArchiveProgress here = reply instanceof ReadReply.ArchivesAre known
                    ? known.find(backup.archive().name())
                    : null;
            if (here == null) {
                return null;
            }
            all.add(here);
        }
        return all;
    }

    /**
     * Returns the command that completes the backup, given the groups' progress; null if it is not complete yet.
     *
     * @param atMillis the recovery point of a backup with an undo log; otherwise 0
     */
    static Command.FinishBackup finishCommand(String id, long atMillis, List<ArchiveProgress> groupsOrNull) {
        if (groupsOrNull == null || groupsOrNull.stream().anyMatch(group -> group.firstMillis() == 0)) {
            return null;
        }
        long moment = atMillis > 0
                ? atMillis
                : groupsOrNull.stream()
                        .mapToLong(ArchiveProgress::firstMillis)
                        .max()
                        .orElseThrow();
        boolean complete =
                groupsOrNull.stream().allMatch(group -> group.lastMillis() >= Math.max(moment, group.firstMillis()));
        return complete
                ? new Command.FinishBackup(
                        id,
                        moment,
                        groupsOrNull.stream().mapToLong(ArchiveProgress::items).sum(),
                        groupsOrNull.stream().mapToLong(ArchiveProgress::bytes).sum(),
                        groupsOrNull.stream().map(ArchiveProgress::copied).toList())
                : null;
    }

    /** Writes the description to the store first, so that every available backup can be found from the store alone. */
    private void finish(GroupLayout layout, Backup backup, Command.FinishBackup finish) {
        parts.location()
                .files()
                .put(backup.available(finish.atMillis(), finish.items(), finish.bytes(), finish.ends()));
        Command ofAll = Command.ofAll(layout, finish);
        if (parts.threads().await(parts.groups().write(Replica.CATALOGUE, ofAll))
                        instanceof Reply.BackupIs(var finished)
                && finished.isCompleted()) {
            LOG.info("backup complete table={} backup={}", backup.table().name(), backup.id());
        }
    }
}
