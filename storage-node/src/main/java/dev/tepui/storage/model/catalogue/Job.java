package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A long-running restore, export, import, bulk put or undo, executed in parts. The leader of group <i>n</i> runs the
 * parts <i>n</i>, <i>n</i> + groups, and so on. A part may run more than once, even on two members concurrently.
 *
 * @param id the table's id for a restore, otherwise the last part of the job's ARN
 * @param parts the number of parts
 * @param done the finished parts
 * @param beganAtMillis the start time, epoch milliseconds
 * @param endedAtMillis the end time; 0 while it is RUNNING
 * @param counts the totals of the finished parts
 * @param failure why it has FAILED, or why it is stalled while RUNNING; otherwise null
 * @param crashes the attempts at parts during which a member's process died
 */
@RecordBuilder
public record Job(
        String id,
        Work work,
        int parts,
        SortedSet<Integer> done,
        Status status,
        long beganAtMillis,
        long endedAtMillis,
        Counts counts,
        Failure failure,
        List<Attempt> crashes)
        implements JobBuilder.With {
    /** A job during which no member has crashed. */
    public Job(
            String id,
            Work work,
            int parts,
            SortedSet<Integer> done,
            Status status,
            long beganAtMillis,
            long endedAtMillis,
            Counts counts,
            Failure failure) {
        this(id, work, parts, done, status, beganAtMillis, endedAtMillis, counts, failure, List.of());
    }

    /**
     * One run of a part on one member.
     *
     * @param id distinguishes it from all other runs
     */
    public record Attempt(int part, String id) {}

    /** How far it is. */
    public enum Status {
        /** Parts are left to do. */
        RUNNING,
        /** All parts are finished. */
        COMPLETED,
        /** The job was aborted. */
        FAILED
    }

    /**
     * The progress counters of a job.
     *
     * @param read the number of items read
     * @param items the number of items written
     * @param bytes the number of bytes read
     * @param errors the number of rejected items
     */
    public record Counts(long read, long items, long bytes, long errors) {
        /** All counters zero. */
        public static final Counts NONE = new Counts(0, 0, 0, 0);

        /** Returns the sum of both. */
        public Counts plus(Counts other) {
            return new Counts(read + other.read, items + other.items, bytes + other.bytes, errors + other.errors);
        }
    }

    /** An error, with a machine-readable code and a human-readable message. */
    public record Failure(String code, String message) {
        /** The code with which a job waits for its tenant's storage quota. */
        public static final String QUOTA_EXCEEDED = "StorageQuotaExceeded";

        /** The code of a job that needs a missing or corrupted object of an archive. */
        public static final String DAMAGED_ARCHIVE = "DamagedArchive";
    }

    /** The kind of job and its parameters. */
    public sealed interface Work permits Restore, Export, Import, BulkPut, ChangeJob {
        /** The number of the new table that the job loads; 0 if the job has none or it does not exist yet. */
        default int table() {
            return 0;
        }

        /** Whether the job writes to a table that is in use, as a client does. It then follows splits. */
        default boolean writesLikeAClient() {
            return false;
        }

        /** Whether a member runs only one part of the job at a time. */
        default boolean runsPartsInTurn() {
            return false;
        }

        /** How long the catalogue keeps the finished job. Source: DynamoDB, for exports and imports. */
        default Duration retention() {
            return Duration.ofDays(90);
        }
    }

    public Account account() {
        return switch (work) {
            case Restore restore
            when restore.remote() != null -> restore.remote().account();
            case Restore restore -> Account.inArn(restore.sourceTableArn()).orElse(Account.OWNER);
            case Export export -> Account.inArn(export.tableArn()).orElse(Account.OWNER);
            case Import files -> files.account();
            case BulkPut put -> Account.of(put.tableName());
            case ChangeJob changes -> Account.of(changes.tableName());
        };
    }

    /** Whether no part is left to do. */
    public boolean isDone() {
        return done.size() == parts;
    }

    /** Returns this job with the given target table. */
    public Job withTargetTable(int table) {
        Work filling = switch (work) {
            case Restore restore -> restore.withTable(table);
            case Import files -> new Import(files.account(), table, files.request());
            case Export export -> export;
            case BulkPut put -> put;
            case ChangeJob changes -> changes;
        };
        return withWork(filling);
    }

    /** Returns an empty table as this job loads it. */
    public Table loading(Table empty) {
        return work instanceof Restore restore && restore.hashSeed() != 0
                ? empty.withHashSeed(restore.hashSeed()).loading()
                : empty.loading();
    }

    /** Why the job's parts must end early; null if they need not. Only a bulk put stops in this orderly way. */
    public Failure stopReason() {
        return work instanceof BulkPut put ? put.progress().stop() : null;
    }

    /** The number of records of a part that a retry does not read again. */
    public long checkpointedRecords(int part) {
        return work instanceof BulkPut put
                ? put.progress().checkpoint(part).counts().read()
                : 0;
    }

    /** Returns this job with the progress of its bulk put changed. Any other job, or an ended one, is unchanged. */
    public Job withProgress(UnaryOperator<BulkProgress> change) {
        if (status != Status.RUNNING || !(work instanceof BulkPut put)) {
            return this;
        }
        return withWork(put.with(change.apply(put.progress())));
    }

    /** Returns this job with a checkpoint. A part that advances is neither stalled nor in a crash loop. */
    public Job checkpointed(int part, BulkProgress.Checkpoint checkpoint) {
        Job next = done.contains(part) ? this : withProgress(progress -> progress.advanced(part, checkpoint));
        if (next.checkpointedRecords(part) == checkpointedRecords(part)) {
            return next;
        }
        List<Attempt> others =
                crashes.stream().filter(crash -> crash.part() != part).toList();
        return next.withFailure(null).withCrashes(others);
    }

    /** Returns this job with a part marked as finished. A part that was already finished changes nothing. */
    public Job finished(int part, Counts moved) {
        if (status != Status.RUNNING || done.contains(part) || part < 0 || part >= parts) {
            return this;
        }
        SortedSet<Integer> all = new TreeSet<>(done);
        all.add(part);
        return withDone(Collections.unmodifiableSortedSet(all)).withCounts(counts.plus(moved));
    }

    /** Returns this job with the reason why it is stalled, or with none for null. An ended job is unchanged. */
    public Job withStallReason(Failure failureOrNull) {
        return status == Status.RUNNING ? withFailure(failureOrNull) : this;
    }

    /** The same job after a crash; a crash that is recorded already, or that follows the end, changes nothing. */
    public Job crashed(Attempt attempt) {
        if (status != Status.RUNNING || crashes.contains(attempt)) {
            return this;
        }
        List<Attempt> all = Stream.concat(crashes.stream(), Stream.of(attempt)).toList();
        return withCrashes(all);
    }

    /** Returns this job as ended. A stopped job fails in any case. A job that has already ended is unchanged. */
    public Job ended(Failure failureOrNull, long nowMillis) {
        Failure reason = failureOrNull == null ? stopReason() : failureOrNull;
        return status == Status.RUNNING
                ? withStatus(reason == null ? Status.COMPLETED : Status.FAILED)
                        .withEndedAtMillis(nowMillis)
                        .withFailure(reason)
                : this;
    }

    /**
     * Restores the items of an archive into a new table.
     *
     * @param table the new table's number
     * @param atMillis the recovery point, a whole second
     * @param sourceTableArn the ARN of the source table
     * @param backup the id of the backup, or null for a restore from continuous backups (PITR)
     * @param hashSeed the source's hash seed, which the new table inherits; 0 if the table gets its own
     * @param remote null unless the archive is that of another pool or account
     */
    @RecordBuilder
    public record Restore(
            int table,
            Archive archive,
            long atMillis,
            String sourceTableArn,
            String backup,
            int hashSeed,
            RemoteArchive remote)
            implements Work, JobRestoreBuilder.With {
        /** A restore from an archive of the table's own account. */
        public Restore(int table, Archive archive, long atMillis, String sourceTableArn, String backup, int hashSeed) {
            this(table, archive, atMillis, sourceTableArn, backup, hashSeed, null);
        }
        /** The store need not rewrite items that arrive in key order, and two parts would interleave theirs. */
        @Override
        public boolean runsPartsInTurn() {
            return true;
        }
    }

    /**
     * Exports the items of an archive, or their changes, to files in a bucket.
     *
     * @param tableArn the ARN of the source table
     * @param fromMillis the start of an incremental export; 0 for a full export
     * @param toMillis the point in time of a full export, or the exclusive end of an incremental one
     * @param request the ExportTableToPointInTime request as JSON
     */
    public record Export(String tableArn, Archive archive, long fromMillis, long toMillis, String request)
            implements Work {}

    /**
     * Imports the items in files of a bucket into a new table.
     *
     * @param table the new table's number; 0 until the table exists
     * @param request the ImportTable request as JSON
     */
    public record Import(Account account, int table, String request) implements Work {
        /** An import of the pool's owner. */
        public Import(int table, String request) {
            this(Account.OWNER, table, request);
        }
    }

    /** A new job, whose ID consists of its start time and a random number. */
    public static Job begun(long nowMillis, int random, Work work, int parts) {
        String id = String.format(Locale.ROOT, "%014d-%08x", nowMillis, random);
        return new Job(id, work, parts, Collections.emptySortedSet(), Status.RUNNING, nowMillis, 0, Counts.NONE, null);
    }
}
