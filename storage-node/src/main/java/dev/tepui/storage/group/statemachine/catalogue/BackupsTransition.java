package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.Table.Status;
import java.util.function.Supplier;

/** Applies the catalogue commands for backups. Commands for jobs are delegated to {@link JobsTransition}. */
public record BackupsTransition(CatalogueRecords records, JobsTransition jobs) {
    /** {@code stored} supplies the whole catalogue, for the commands that scan it. */
    public Reply apply(Command.OfBackups command, Supplier<Catalogue> stored, ApplyContext step) {
        return switch (command) {
            case Command.BeginBackup begin -> begin(begin, step);
            case Command.FixBackupTime fix -> fixTime(fix, step);
            case Command.FailBackup(var id, var reason) -> fail(id, reason, step);
            case Command.FinishBackup finish -> finish(finish, step);
            case Command.KeepBackups keep -> keep(keep, step);
            case Command.MarkBackup mark -> mark(mark, step);
            case Command.RemoveBackup remove -> remove(remove, step);
            case Command.RestartBackups restart -> restart(restart, step);
            case Command.BeginJob begin -> jobs.begin(begin, step);
            case Command.FinishPart finish -> jobs.finishPart(finish, step);
            case Command.FinishJob finish -> jobs.finish(finish, step);
            case Command.HoldUpJob hold -> jobs.holdUp(hold, step);
            case Command.NoteCrash crash -> jobs.noteCrash(crash, step);
            case Command.OfBulkPut ofBulkPut -> jobs.apply(ofBulkPut, stored, step);
            case Command.OfChangeJob ofChanges -> jobs.apply(ofChanges, stored, step);
            case Command.ForgetJobs forget -> jobs.forget(forget, step);
        };
    }

    private Reply begin(Command.BeginBackup begin, ApplyContext step) {
        PointView before = step.before();
        Backup known = records.backup(before, begin.id());
        if (known == null && begin.resource() != null) {
            String id = records.note(before, Entries.OWNERS, begin.resource());
            known = id == null ? null : records.backup(before, id);
        }
        if (known != null) {
            return new Reply.BackupIs(known);
        }
        Table table = records.table(before, begin.table());
        if (table == null
                || !table.id().equals(begin.archive().table())
                || table.status() == Status.CREATING
                || table.status() == Status.LOADING) {
            return new Reply.Rejected(Kind.TABLE_NOT_FOUND, "Table not found: " + begin.table());
        }
        if (table.status() == Status.DELETING) {
            return new Reply.Rejected(Kind.TABLE_IN_USE, "Table is being deleted: " + begin.table());
        }
        Reply outdated = placements().outdated(begin.archive(), before);
        if (outdated != null) {
            return outdated;
        }
        Backup backup = new Backup(
                begin.id(),
                begin.name(),
                Backup.Type.USER,
                Backup.Status.CREATING,
                table,
                begin.archive(),
                begin.nowMillis(),
                0,
                0,
                0,
                0,
                begin.resource());
        records.save(step.writes(), table.archivedAs(begin.archive().name()));
        save(backup, step);
        incrementVersion(step);
        return new Reply.BackupIs(backup);
    }

    private Reply fixTime(Command.FixBackupTime fix, ApplyContext step) {
        Backup backup = records.backup(step.before(), fix.id());
        if (backup == null) {
            return notFound(fix.id());
        }
        if (!backup.awaitsTime()) {
            return new Reply.BackupIs(backup);
        }
        if (backup.isOverdue(fix.nowMillis())) {
            return fail(
                    fix.id(),
                    "The pool could not reach all replication groups within " + Backup.START_MAX_MILLIS / 1_000
                            + " seconds of the request, so it has not recorded the table's state at that time.",
                    step);
        }
        return replace(backup.withAtMillis(fix.atMillis()), step);
    }

    private Reply fail(String id, String reason, ApplyContext step) {
        Backup backup = records.backup(step.before(), id);
        if (backup == null) {
            return notFound(id);
        }
        if (backup.status() != Backup.Status.CREATING) {
            return new Reply.BackupIs(backup);
        }
        endArchive(backup, step);
        return replace(backup.withStatus(Backup.Status.FAILED).withFailure(reason), step);
    }

    private Reply replace(Backup backup, ApplyContext step) {
        records.save(step.writes(), backup);
        incrementVersion(step);
        return new Reply.BackupIs(backup);
    }

    private Reply finish(Command.FinishBackup finish, ApplyContext step) {
        Backup backup = records.backup(step.before(), finish.id());
        if (backup == null) {
            return notFound(finish.id());
        }
        if (backup.status() != Backup.Status.CREATING) {
            return new Reply.BackupIs(backup);
        }
        Backup available = backup.available(finish.atMillis(), finish.items(), finish.bytes(), finish.ends());
        endArchive(backup, step);
        return replace(available, step);
    }

    private Reply mark(Command.MarkBackup mark, ApplyContext step) {
        Backup backup = records.backup(step.before(), mark.id());
        if (backup == null || !backup.isCompleted()) {
            return notFound(mark.id());
        }
        return replace(backup.marked(mark.isDamaged()), step);
    }

    private Reply keep(Command.KeepBackups keep, ApplyContext step) {
        Overlay now = new Overlay(step.before());
        for (Backup backup : keep.backups()) {
            Table table = records.table(step.before(), backup.table().number());
            boolean isOwn = table != null && table.id().equals(backup.table().id());
            Reply outdated = isOwn ? placements().outdated(backup.archive(), step.before()) : null;
            if (outdated != null) {
                return outdated;
            }
            String owner = owner(backup);
            boolean known = records.backup(now, backup.id()) != null
                    || owner != null && records.note(now, Entries.OWNERS, owner) != null;
            if (!known) {
                ApplyContext one = new ApplyContext(step.index(), step.atMillis(), now, new WriteBatch());
                save(backup, one);
                now.add(one.writes());
            }
        }
        step.writes().addAll(now.toBatch());
        incrementVersion(step);
        return new Reply.Done();
    }

    private PlacementTransition placements() {
        return new PlacementTransition(records.group());
    }

    Reply remove(Command.RemoveBackup remove, ApplyContext step) {
        Backup backup = records.backup(step.before(), remove.id());
        if (backup == null) {
            return notFound(remove.id());
        }
        if (records.note(step.before(), Entries.READERS, remove.id()) != null) {
            return inUse(remove.id());
        }
        endArchive(backup, step);
        delete(backup, step);
        incrementVersion(step);
        return new Reply.BackupIs(backup);
    }

    void delete(Backup backup, ApplyContext step) {
        records.delete(step.writes(), Entries.BACKUPS, backup.id());
        String owner = owner(backup);
        if (owner != null) {
            records.delete(step.writes(), Entries.OWNERS, owner);
        }
    }

    private Reply restart(Command.RestartBackups restart, ApplyContext step) {
        Table table = records.table(step.before(), restart.table());
        if (table == null) {
            return new Reply.Rejected(Kind.TABLE_NOT_FOUND, "Table not found: number " + restart.table());
        }
        Table restarted = table.withBackupsRestarted(restart.nowMillis());
        if (!restarted.equals(table)) {
            records.save(step.writes(), restarted);
            incrementVersion(step);
        }
        return new Reply.TableIs(restarted);
    }

    void save(Backup backup, ApplyContext step) {
        records.save(step.writes(), backup);
        String owner = owner(backup);
        if (owner != null) {
            records.note(step.writes(), Entries.OWNERS, owner, backup.id());
        }
    }

    /**
     * Returns the owner, which has at most one backup. It is the resource or, for a system backup, the table: a table
     * has only one final recovery point, regardless of which node records it and how often.
     */
    private static String owner(Backup backup) {
        return backup.type() == Backup.Type.SYSTEM ? backup.table().id() : backup.resource();
    }

    /** A table is archived for a backup only while that backup is being created. */
    private void endArchive(Backup backup, ApplyContext step) {
        Table table = records.table(step.before(), backup.table().number());
        if (backup.status() == Backup.Status.CREATING
                && table != null
                && table.id().equals(backup.table().id())) {
            records.save(step.writes(), table.notArchivedAs(backup.archive().name()));
        }
    }

    private void incrementVersion(ApplyContext step) {
        records.save(step.writes(), records.counters(step.before()).next());
    }

    static Reply notFound(String backup) {
        return new Reply.Rejected(Kind.BACKUP_NOT_FOUND, "Backup not found: " + backup);
    }

    static Reply inUse(String backup) {
        return new Reply.Rejected(
                Kind.BACKUP_IN_USE, "Backup is being created, or a table is being restored from it: " + backup);
    }
}
