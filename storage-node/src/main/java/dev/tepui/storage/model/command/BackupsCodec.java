package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import java.util.List;

/** Commands about backups and jobs, as part of what {@link CommandCodec} describes. */
final class BackupsCodec {
    private static final int FINISH_BACKUP_WITH_ENDS = 55;
    private static final int NOTE_CRASH = 56;
    private static final int BEGIN_BACKUP = 60;
    private static final int FINISH_BACKUP = 61;
    private static final int KEEP_BACKUPS = 62;
    private static final int REMOVE_BACKUP = 63;
    private static final int BEGIN_JOB = 64;
    private static final int FINISH_PART = 65;
    private static final int FINISH_JOB = 66;
    private static final int FORGET_JOBS = 67;
    private static final int RESTART_BACKUPS = 68;
    private static final int HOLD_UP_JOB = 69;

    private BackupsCodec() {}

    static void put(BinaryWriter out, Command.OfBackups command) {
        switch (command) {
            case Command.BeginBackup(var id, var name, var table, var archive, var resource, var nowMillis) ->
                BackupCodec.put(
                                out.putByte(BEGIN_BACKUP)
                                        .putString(id)
                                        .putString(name)
                                        .putString(table),
                                archive)
                        .putOptionalString(resource)
                        .putLong(nowMillis);
            case Command.FinishBackup(var id, var atMillis, var items, var bytes, var ends) -> {
                out.putByte(ends.isEmpty() ? FINISH_BACKUP : FINISH_BACKUP_WITH_ENDS)
                        .putString(id)
                        .putVarint(atMillis)
                        .putVarint(items)
                        .putVarint(bytes);
                if (!ends.isEmpty()) {
                    BackupCodec.putEnds(out, ends);
                }
            }
            case Command.NoteCrash(var job, var attempt) ->
                BackupCodec.put(out.putByte(NOTE_CRASH).putString(job), attempt);
            case Command.KeepBackups(var backups) -> {
                out.putByte(KEEP_BACKUPS).putVarint(backups.size());
                backups.forEach(backup -> BackupCodec.put(out, backup));
            }
            case Command.RemoveBackup(var id) -> out.putByte(REMOVE_BACKUP).putString(id);
            case Command.BeginJob(var job, var table) -> {
                BackupCodec.put(out.putByte(BEGIN_JOB), job);
                out.putBoolean(table != null);
                if (table != null) {
                    CommandCodec.put(out, table);
                }
            }
            case Command.FinishPart(var job, var part, var counts) ->
                BackupCodec.put(out.putByte(FINISH_PART).putString(job).putVarint(part), counts);
            case Command.FinishJob(var job, var failure, var nowMillis) -> {
                BackupCodec.putFailure(out.putByte(FINISH_JOB).putString(job), failure);
                out.putLong(nowMillis);
            }
            case Command.HoldUpJob(var job, var failure) ->
                BackupCodec.putFailure(out.putByte(HOLD_UP_JOB).putString(job), failure);
            case Command.ForgetJobs(var jobs) -> {
                out.putByte(FORGET_JOBS).putVarint(jobs.size());
                jobs.forEach(out::putString);
            }
            case Command.RestartBackups(var table, var nowMillis) ->
                out.putByte(RESTART_BACKUPS).putInt(table).putLong(nowMillis);
        }
    }

    static Command get(int kind, BinaryReader in) {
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
                        kind == FINISH_BACKUP ? List.of() : BackupCodec.getEnds(in));
            case NOTE_CRASH -> new Command.NoteCrash(in.getString(), BackupCodec.getAttempt(in));
            case KEEP_BACKUPS -> new Command.KeepBackups(in.getList(BackupCodec::getBackup));
            case REMOVE_BACKUP -> new Command.RemoveBackup(in.getString());
            case BEGIN_JOB ->
                new Command.BeginJob(BackupCodec.getJob(in), in.getBoolean() ? CommandCodec.getDeclaration(in) : null);
            case FINISH_PART ->
                new Command.FinishPart(in.getString(), Math.toIntExact(in.getVarint()), BackupCodec.getCounts(in));
            case FINISH_JOB -> new Command.FinishJob(in.getString(), BackupCodec.getFailure(in), in.getLong());
            case FORGET_JOBS -> new Command.ForgetJobs(in.getList(BinaryReader::getString));
            case RESTART_BACKUPS -> new Command.RestartBackups(in.getInt(), in.getLong());
            case HOLD_UP_JOB -> new Command.HoldUpJob(in.getString(), BackupCodec.getFailure(in));
            default -> throw CommandCodec.unknown("command", kind);
        };
    }
}
