package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.GroupLayout;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The binary format of backups and jobs in the catalogue, the log and the object store. {@link EnumCodes} has the codes
 * of enums.
 *
 * <pre>
 * backup   01 · id · name · type 1 · status 1 · table · archive · created 8 · at varint · expires varint
 *          · items varint · bytes varint · resource; a backup with a recovery window has version 02 and the window;
 *          a failed backup ends with the reason
 * window   first recovery point 8 · gaps (from 8 · until 8) …
 * archive  pool · table · name · groups varint; where groups were split, instead of their number 2^32 varint · which
 *          hashes groups own, see {@link PlacementCodec}. Where ends are known, before the groups: 2^32 + 1 varint
 *          · ends (position …)
 * job      01 · id · kind of work 1 · its fields · parts varint · done (varint …) · status 1 · began 8 · ended varint
 *          · four counts varint · whether it has a failure 1 [· code · message]; a job with crashes has version 02 and
 *          then crashes (part varint · attempt …)
 * </pre>
 *
 * Never change; a new layout needs a new version.
 */
public final class BackupCodec {
    private static final int VERSION = 1;
    private static final int BACKUP_WITH_WINDOW = 2;
    private static final int JOB_WITH_CRASHES = 2;
    private static final int RESTORE = 1;
    private static final int EXPORT = 2;
    private static final int IMPORT = 3;

    /** From pool version 11; {@link BulkPutCodec} has its fields. */
    private static final int BULK_PUT = 4;

    /** From pool version 13. The hash seed precedes the fields of a restore. */
    private static final int SEEDED_RESTORE = 5;

    /** From pool version 14. The account precedes the fields of an import. */
    private static final int TENANT_IMPORT = 6;

    /**
     * From pool version 16. Account · endpoints · certificates · token · hash seed 4 precede the fields of a restore.
     */
    private static final int CLONE = 7;

    /** From pool version 16; {@link ChangeJobCodec} has its fields. */
    private static final int CHANGES = 8;

    /** A marker in place of the number of groups. Releases without split support reject it as too large. */
    private static final long SPLIT = 1L << 32;

    /** Another marker in place of the number of groups. The ends of the groups follow it. */
    private static final long WITH_ENDS = SPLIT + 1;

    private BackupCodec() {}

    /** Appends a backup. */
    public static void put(BinaryWriter out, Backup backup) {
        out.putByte(backup.window() == null ? VERSION : BACKUP_WITH_WINDOW)
                .putString(backup.id())
                .putString(backup.name())
                .putCode(EnumCodes.BACKUP_TYPE, backup.type())
                .putCode(EnumCodes.BACKUP_STATUS, backup.status());
        TableCodec.put(out, backup.table());
        put(out, backup.archive());
        out.putLong(backup.createdAtMillis())
                .putVarint(backup.atMillis())
                .putVarint(backup.expiresAtMillis())
                .putVarint(backup.items())
                .putVarint(backup.bytes())
                .putOptionalString(backup.resource());
        if (backup.window() != null) {
            put(out, backup.window());
        }
        if (backup.status() == Backup.Status.FAILED) {
            out.putString(backup.failure());
        }
    }

    /** Reads a backup. */
    public static Backup getBackup(BinaryReader in) {
        int version = getVersion(in, "backup", BACKUP_WITH_WINDOW);
        Backup backup = new Backup(
                in.getString(),
                in.getString(),
                in.getCode(EnumCodes.BACKUP_TYPE),
                in.getCode(EnumCodes.BACKUP_STATUS),
                TableCodec.get(in),
                getArchive(in),
                in.getLong(),
                in.getVarint(),
                in.getVarint(),
                in.getVarint(),
                in.getVarint(),
                in.getOptionalString(),
                version == VERSION ? null : getWindow(in),
                null);
        return backup.status() == Backup.Status.FAILED ? backup.withFailure(in.getString()) : backup;
    }

    /** Appends a recovery window. */
    public static void put(BinaryWriter out, RecoveryWindow window) {
        putGaps(out.putLong(window.firstMillis()), window.gaps());
    }

    /** Reads a recovery window. */
    public static RecoveryWindow getWindow(BinaryReader in) {
        return new RecoveryWindow(in.getLong(), getGaps(in));
    }

    /** Appends the gaps of an archive. */
    public static void putGaps(BinaryWriter out, List<ArchiveGap> gaps) {
        out.putList(gaps, gap -> out.putLong(gap.fromMillis()).putLong(gap.untilMillis()));
    }

    /** Reads what {@link #putGaps} wrote. */
    public static List<ArchiveGap> getGaps(BinaryReader in) {
        return in.getList(gap -> new ArchiveGap(gap.getLong(), gap.getLong()));
    }

    /** Appends an archive. */
    public static BinaryWriter put(BinaryWriter out, Archive archive) {
        out.putString(archive.pool()).putString(archive.table()).putString(archive.name());
        if (!archive.ends().isEmpty()) {
            putEnds(out.putVarint(WITH_ENDS), archive.ends());
        }
        return archive.layout().splits().isEmpty()
                ? out.putVarint(archive.groups())
                : PlacementCodec.putLayout(out.putVarint(SPLIT), archive.layout());
    }

    /** Reads an archive. */
    public static Archive getArchive(BinaryReader in) {
        String pool = in.getString();
        String table = in.getString();
        String name = in.getString();
        long groups = in.getVarint();
        if (groups != WITH_ENDS) {
            return new Archive(pool, table, name, getLayout(in, groups));
        }
        List<Position> ends = getEnds(in);
        return new Archive(pool, table, name, getLayout(in, in.getVarint()), ends);
    }

    /** Appends the ends of an archive's groups. */
    public static void putEnds(BinaryWriter out, List<Position> ends) {
        out.putList(ends, end -> ChangeCodec.putPosition(out, end));
    }

    /** Reads what {@link #putEnds} wrote. */
    public static List<Position> getEnds(BinaryReader in) {
        return in.getList(ChangeCodec::getPosition);
    }

    private static GroupLayout getLayout(BinaryReader in, long groups) {
        return groups == SPLIT ? PlacementCodec.getLayout(in) : GroupLayout.of(checked(groups));
    }

    /** Appends a job. */
    public static void put(BinaryWriter out, Job job) {
        out.putByte(job.crashes().isEmpty() ? VERSION : JOB_WITH_CRASHES).putString(job.id());
        put(out, job.work());
        out.putVarint(job.parts()).putVarint(job.done().size());
        job.done().forEach(out::putVarint);
        out.putCode(EnumCodes.JOB_STATUS, job.status())
                .putLong(job.beganAtMillis())
                .putVarint(job.endedAtMillis());
        put(out, job.counts());
        putFailure(out, job.failure());
        if (!job.crashes().isEmpty()) {
            out.putList(job.crashes(), attempt -> put(out, attempt));
        }
    }

    /** Appends an attempt at a part of a job. */
    public static void put(BinaryWriter out, Job.Attempt attempt) {
        out.putVarint(attempt.part()).putString(attempt.id());
    }

    /** Reads an attempt at a part of a job. */
    public static Job.Attempt getAttempt(BinaryReader in) {
        return new Job.Attempt(getCount(in), in.getString());
    }

    /** Reads a job. */
    public static Job getJob(BinaryReader in) {
        int version = getVersion(in, "job", JOB_WITH_CRASHES);
        return new Job(
                in.getString(),
                getWork(in),
                getCount(in),
                getParts(in),
                in.getCode(EnumCodes.JOB_STATUS),
                in.getLong(),
                in.getVarint(),
                getCounts(in),
                getFailure(in),
                version == VERSION ? List.of() : in.getList(BackupCodec::getAttempt));
    }

    private static void put(BinaryWriter out, Job.Work work) {
        switch (work) {
            case Job.Restore restore -> putRestore(out, restore);
            case Job.Export(var tableArn, var archive, var fromMillis, var toMillis, var request) ->
                put(out.putByte(EXPORT).putString(tableArn), archive)
                        .putVarint(fromMillis)
                        .putVarint(toMillis)
                        .putString(request);
            case Job.Import(var account, var table, var request) ->
                (account.isTenant() ? out.putByte(TENANT_IMPORT).putString(account.id()) : out.putByte(IMPORT))
                        .putInt(table)
                        .putString(request);
            case BulkPut put -> BulkPutCodec.put(out.putByte(BULK_PUT), put);
            case ChangeJob changes -> ChangeJobCodec.put(out.putByte(CHANGES), changes);
        }
    }

    private static Job.Work getWork(BinaryReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case RESTORE -> getRestore(in, 0);
            case SEEDED_RESTORE -> getRestore(in, in.getInt());
            case EXPORT ->
                new Job.Export(in.getString(), getArchive(in), in.getVarint(), in.getVarint(), in.getString());
            case IMPORT -> new Job.Import(in.getInt(), in.getString());
            case TENANT_IMPORT -> new Job.Import(TenantCodec.getAccount(in), in.getInt(), in.getString());
            case BULK_PUT -> BulkPutCodec.get(in);
            case CHANGES -> ChangeJobCodec.get(in);
            case CLONE -> {
                RemoteArchive remote = new RemoteArchive(
                        new Account(in.getString()),
                        in.getList(BinaryReader::getString),
                        in.getOptionalString(),
                        in.getString());
                yield getRestore(in, in.getInt()).withRemote(remote);
            }
            default -> throw new EncodingException("job of unknown kind " + kind);
        };
    }

    private static void putRestore(BinaryWriter out, Job.Restore restore) {
        if (restore.remote() instanceof RemoteArchive(var account, var endpoints, var certificates, var token)) {
            out.putByte(CLONE).putString(account.id()).putStrings(endpoints);
            out.putOptionalString(certificates).putString(token).putInt(restore.hashSeed());
        } else if (restore.hashSeed() == 0) {
            out.putByte(RESTORE);
        } else {
            out.putByte(SEEDED_RESTORE).putInt(restore.hashSeed());
        }
        put(out.putInt(restore.table()), restore.archive())
                .putVarint(restore.atMillis())
                .putString(restore.sourceTableArn())
                .putOptionalString(restore.backup());
    }

    private static Job.Restore getRestore(BinaryReader in, int hashSeed) {
        return new Job.Restore(
                in.getInt(), getArchive(in), in.getVarint(), in.getString(), in.getOptionalString(), hashSeed);
    }

    private static SortedSet<Integer> getParts(BinaryReader in) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(in.getList(BackupCodec::getCount)));
    }

    /** Appends counts of a job. */
    public static BinaryWriter put(BinaryWriter out, Job.Counts counts) {
        return out.putVarint(counts.read())
                .putVarint(counts.items())
                .putVarint(counts.bytes())
                .putVarint(counts.errors());
    }

    /** Reads counts of a job. */
    public static Job.Counts getCounts(BinaryReader in) {
        return new Job.Counts(in.getVarint(), in.getVarint(), in.getVarint(), in.getVarint());
    }

    /** Appends a job's failure, which may be null. */
    public static void putFailure(BinaryWriter out, Job.Failure failureOrNull) {
        out.putBoolean(failureOrNull != null);
        if (failureOrNull != null) {
            out.putString(failureOrNull.code()).putString(failureOrNull.message());
        }
    }

    /** Reads what {@link #putFailure} wrote. */
    public static Job.Failure getFailure(BinaryReader in) {
        return in.getBoolean() ? new Job.Failure(in.getString(), in.getString()) : null;
    }

    static int getCount(BinaryReader in) {
        return checked(in.getVarint());
    }

    private static int checked(long number) {
        if (number != (int) number) {
            throw new EncodingException("number too large: " + number);
        }
        return (int) number;
    }

    private static int getVersion(BinaryReader in, String what, int newest) {
        int version = in.getByte();
        if (version < VERSION || version > newest) {
            throw new EncodingException(what + " of unknown version " + version);
        }
        return version;
    }
}
