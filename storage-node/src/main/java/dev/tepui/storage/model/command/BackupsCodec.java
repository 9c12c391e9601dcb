package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import java.util.List;

/** Encodes and decodes the commands for backups and jobs, as part of the format that {@link CommandCodec} describes. */
final class BackupsCodec {

    private BackupsCodec() {}

    static void put(BinaryWriter out, Command.OfBackups command) {
        switch (command) {
            case Command.BeginBackup(var id, var name, var table, var archive, var resource, var nowMillis) ->
                BackupCodec.put(
                                CommandKind.BEGIN_BACKUP
                                        .put(out)
                                        .putString(id)
                                        .putString(name)
                                        .putString(table),
                                archive)
                        .putOptionalString(resource)
                        .putLong(nowMillis);
            case Command.FinishBackup(var id, var atMillis, var items, var bytes, var ends) -> {
                CommandKind kind = ends.isEmpty() ? CommandKind.FINISH_BACKUP : CommandKind.FINISH_BACKUP_WITH_ENDS;
                kind.put(out).putString(id).putVarint(atMillis).putVarint(items).putVarint(bytes);
                if (!ends.isEmpty()) {
                    BackupCodec.putEnds(out, ends);
                }
            }
            case Command.NoteCrash(var job, var attempt) ->
                BackupCodec.put(CommandKind.NOTE_CRASH.put(out).putString(job), attempt);
            case Command.KeepBackups(var backups) -> {
                CommandKind.KEEP_BACKUPS.put(out).putList(backups, backup -> BackupCodec.put(out, backup));
            }
            case Command.FixBackupTime(var id, var atMillis, var nowMillis) ->
                CommandKind.FIX_BACKUP_TIME
                        .put(out)
                        .putString(id)
                        .putVarint(atMillis)
                        .putLong(nowMillis);
            case Command.FailBackup(var id, var reason) ->
                CommandKind.FAIL_BACKUP.put(out).putString(id).putString(reason);
            case Command.MarkBackup(var id, var isDamaged) ->
                CommandKind.MARK_BACKUP.put(out).putString(id).putBoolean(isDamaged);
            case Command.RemoveBackup(var id) ->
                CommandKind.REMOVE_BACKUP.put(out).putString(id);
            case Command.BeginJob(var job, var table) -> {
                BackupCodec.put(CommandKind.BEGIN_JOB.put(out), job);
                out.putBoolean(table != null);
                if (table != null) {
                    CatalogueCommandCodec.putDeclaration(out, table);
                }
            }
            case Command.FinishPart(var job, var part, var counts) ->
                BackupCodec.put(CommandKind.FINISH_PART.put(out).putString(job).putVarint(part), counts);
            case Command.FinishJob(var job, var failure, var nowMillis) -> {
                BackupCodec.putFailure(CommandKind.FINISH_JOB.put(out).putString(job), failure);
                out.putLong(nowMillis);
            }
            case Command.HoldUpJob(var job, var failure) ->
                BackupCodec.putFailure(CommandKind.HOLD_UP_JOB.put(out).putString(job), failure);
            case Command.OfChangeJob ofChanges -> UndoCodec.put(out, ofChanges);
            case Command.OfBulkPut ofBulkPut -> BulkCommandCodec.put(out, ofBulkPut);
            case Command.ForgetJobs(var jobs) -> {
                CommandKind.FORGET_JOBS.put(out).putStrings(jobs);
            }
            case Command.RestartBackups(var table, var nowMillis) ->
                CommandKind.RESTART_BACKUPS.put(out).putInt(table).putLong(nowMillis);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case BEGIN_BACKUP ->
                new Command.BeginBackup(
                        in.getString(),
                        in.getString(),
                        in.getString(),
                        BackupCodec.getArchive(in),
                        in.getOptionalString(),
                        in.getLong());
            case FINISH_BACKUP, FINISH_BACKUP_WITH_ENDS ->
                new Command.FinishBackup(
                        in.getString(),
                        in.getVarint(),
                        in.getVarint(),
                        in.getVarint(),
                        kind == CommandKind.FINISH_BACKUP ? List.of() : BackupCodec.getEnds(in));
            case NOTE_CRASH -> new Command.NoteCrash(in.getString(), BackupCodec.getAttempt(in));
            case KEEP_BACKUPS -> new Command.KeepBackups(in.getList(BackupCodec::getBackup));
            case FIX_BACKUP_TIME -> new Command.FixBackupTime(in.getString(), in.getVarint(), in.getLong());
            case FAIL_BACKUP -> new Command.FailBackup(in.getString(), in.getString());
            case MARK_BACKUP -> new Command.MarkBackup(in.getString(), in.getBoolean());
            case REMOVE_BACKUP -> new Command.RemoveBackup(in.getString());
            case BEGIN_JOB ->
                new Command.BeginJob(
                        BackupCodec.getJob(in), in.getBoolean() ? CatalogueCommandCodec.getDeclaration(in) : null);
            case FINISH_PART ->
                new Command.FinishPart(in.getString(), Math.toIntExact(in.getVarint()), BackupCodec.getCounts(in));
            case FINISH_JOB -> new Command.FinishJob(in.getString(), BackupCodec.getFailure(in), in.getLong());
            case FORGET_JOBS -> new Command.ForgetJobs(in.getList(BinaryReader::getString));
            case RESTART_BACKUPS -> new Command.RestartBackups(in.getInt(), in.getLong());
            case HOLD_UP_JOB -> new Command.HoldUpJob(in.getString(), BackupCodec.getFailure(in));
            default -> throw kind.unexpected("command");
        };
    }
}
