package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.RecoveryHistory.Incarnation;
import dev.tepui.storage.pool.request.placement.Groups;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Resolves the source of a new table's initial items (a backup, a point in time or an import) and starts the job that
 * loads them.
 *
 * @param identity the pool's identity
 * @param target the definition of the new table
 * @param awaitsTime whether a time that is too recent is a conflict instead of an invalid request
 */
record RestoreSources(Groups groups, ReplicatedTables.Identity identity, TableDefinition target, boolean awaitsTime) {
    private static final String BACKUP = "/backup/";
    private static final String IMPORT = "/import/";
    private static final long SECOND_MILLIS = 1_000;

    /**
     * Backoff after a failed restore. Without it, repeatedly declaring a table would repeatedly read a damaged archive.
     */
    private static final long PAUSE_MILLIS = 600_000;

    /**
     * Starts a job that loads a table from {@code source}, or returns why that is not possible.
     *
     * @param table the ID of the new table
     */
    CompletionStage<Reply> begin(
            RestoreSource source, Catalogue catalogue, String table, Function<Job, CompletionStage<Reply>> begin) {
        Function<Job.Restore, CompletionStage<Reply>> beginRestore = work -> begin.apply(restore(table, work));
        if (source.cloned() != null) {
            return catalogue.supports(PoolFeature.CLONES)
                    ? beginRestore.apply(source.cloned())
                    : rejected(
                            Kind.BACKUPS_UNAVAILABLE,
                            "The pool can clone a table only when all its members have been upgraded");
        }
        if (source.backupArn() != null) {
            Backup backup = backup(source.backupArn(), catalogue);
            return backup == null
                    ? rejected(Kind.BACKUP_NOT_FOUND, "Backup not found: " + source.backupArn())
                    : beginIfKeyMatches(backup.table(), of(backup, backup.atMillis()), beginRestore);
        }
        if (source.importArn() != null) {
            Job job = catalogue.jobs().get(after(IMPORT, source.importArn()));
            return job != null
                            && job.work() instanceof Job.Import
                            && job.account().owns(target.name())
                    ? begin.apply(job)
                    : rejected(Kind.NOT_FOUND, "Import not found: " + source.importArn());
        }
        return RecoveryHistory.of(
                        groups,
                        catalogue,
                        source.tableName(),
                        identity.poolTime().agreedMillis())
                .thenCompose(history -> beginOfTable(history, source.atMillis(), catalogue, beginRestore));
    }

    private CompletionStage<Reply> beginIfKeyMatches(
            Table origin, Job.Restore work, Function<Job.Restore, CompletionStage<Reply>> begin) {
        List<String> key = keyOf(origin.definition());
        return key.equals(keyOf(target))
                ? begin.apply(work)
                : rejected(
                        Kind.VALIDATION, "A restored table must have the key of its source: " + String.join(", ", key));
    }

    /** Items are stored under their key, so they could not be found with a different key schema. */
    private static List<String> keyOf(TableDefinition table) {
        return table.keySchema().stream()
                .map(element -> element.attribute() + " (" + element.role() + ", type "
                        + table.typeOf(element.attribute()) + ")")
                .toList();
    }

    /**
     * Returns why a recent restore from the same source failed, or null if none did. A source with another point in
     * time may be intact, so it is not delayed.
     */
    Reply.Rejected recentFailure(RestoreSource source, Job job, Catalogue catalogue) {
        long since = identity.poolTime().agreedMillis() - PAUSE_MILLIS;
        return catalogue.jobs().values().stream()
                .filter(other -> other.status() == Job.Status.FAILED
                        && other.endedAtMillis() > since
                        && !other.failure().code().equals(TableRemovalStep.DELETED.code())
                        && haveSameSource(job, other, source.atMillis() == 0))
                .findFirst()
                .map(other -> new Reply.Rejected(
                        Kind.VALIDATION,
                        "The table could not be restored. The restore can be retried in a few minutes: "
                                + other.failure().message()))
                .orElse(null);
    }

    private static boolean haveSameSource(Job one, Job other, boolean atAnyTime) {
        return one.work() instanceof Job.Restore wanted
                && other.work() instanceof Job.Restore failed
                && one.account().equals(other.account())
                && wanted.archive().isSameAs(failed.archive())
                && (atAnyTime || wanted.atMillis() == failed.atMillis());
    }

    /** Without a time, the newest incarnation is meant even if it has no recovery point yet. */
    private CompletionStage<Reply> beginOfTable(
            RecoveryHistory history,
            long atMillis,
            Catalogue catalogue,
            Function<Job.Restore, CompletionStage<Reply>> begin) {
        String name = history.name();
        Table present = catalogue.get(name);
        if (history.incarnations().isEmpty() || atMillis == 0 && hasOnlyReplacedItems(history, present)) {
            return present == null
                    ? rejected(Kind.TABLE_NOT_FOUND, "Table not found: " + name)
                    : rejected(
                            Kind.RECOVERY_UNAVAILABLE,
                            "Point in time recovery is not enabled for table '" + name + "'");
        }
        Incarnation newest = history.incarnations().getFirst();
        if (atMillis == 0 && !newest.times().areKnown()) {
            return rejected(Kind.INVALID_RESTORE_TIME, history.describeEmpty());
        }
        long moment = atMillis == 0 ? newest.times().latestMillis() : wholeSecond(atMillis);
        return history.at(moment)
                .map(source -> beginIfKeyMatches(source.table(), of(source, moment), begin))
                .orElseGet(() -> rejectTime(history, moment));
    }

    /** The operator retries a conflict, so a time that has passed takes effect as soon as it is archived. */
    private CompletionStage<Reply> rejectTime(RecoveryHistory history, long millis) {
        if (!history.isTooRecent(millis) || millis > identity.poolTime().agreedMillis() + SECOND_MILLIS) {
            return rejected(Kind.INVALID_RESTORE_TIME, history.describeMissing(millis));
        }
        return rejected(
                awaitsTime ? Kind.RESOURCE_IN_USE : Kind.INVALID_RESTORE_TIME,
                "The time " + Instant.ofEpochMilli(millis) + " is too recent. The restore waits until table '"
                        + history.name() + "' has been archived up to it, which usually takes a minute");
    }

    /** Whether the newest recovery points are those that a restore in place left of a table without PITR. */
    private static boolean hasOnlyReplacedItems(RecoveryHistory history, Table presentOrNull) {
        Incarnation newest = history.incarnations().getFirst();
        return newest.backup() != null && presentOrNull != null && presentOrNull.isGenerationOf(newest.table());
    }

    /** Recovery points are whole seconds; other times are rounded as DynamoDB rounds them. */
    private static long wholeSecond(long millis) {
        return (millis + SECOND_MILLIS / 2) / SECOND_MILLIS * SECOND_MILLIS;
    }

    private Backup backup(String arn, Catalogue catalogue) {
        String id = after(BACKUP, arn);
        Backup backup = catalogue.backups().get(id);
        return backup != null
                        && backup.table().account().owns(target.name())
                        && arn.endsWith(":table/" + backup.table().localName() + BACKUP + id)
                ? backup
                : null;
    }

    /** Empty if the ARN is of another kind. */
    private static String after(String mark, String arn) {
        int at = arn.lastIndexOf(mark);
        return at < 0 ? "" : arn.substring(at + mark.length());
    }

    private Job.Restore of(Backup backup, long atMillis) {
        return new Job.Restore(
                0,
                backup.archive(),
                atMillis,
                tableArn(backup.table().name()),
                backup.id(),
                backup.table().hashSeed());
    }

    private Job.Restore of(Incarnation source, long atMillis) {
        if (source.backup() != null) {
            return of(source.backup(), atMillis);
        }
        Archive archive = source.times().archive(identity.pool().get(), source.table());
        return new Job.Restore(
                0,
                archive,
                atMillis,
                tableArn(source.table().name()),
                null,
                source.table().hashSeed());
    }

    private String tableArn(String name) {
        return ResourceArns.ofTable(identity.region(), name);
    }

    private Job restore(String table, Job.Restore work) {
        return new Job(
                table,
                work,
                work.archive().groups(),
                Collections.emptySortedSet(),
                Job.Status.RUNNING,
                identity.poolTime().agreedMillis(),
                0,
                Job.Counts.NONE,
                null);
    }

    private static CompletionStage<Reply> rejected(Kind kind, String message) {
        return CompletableFuture.completedFuture(new Reply.Rejected(kind, message));
    }
}
