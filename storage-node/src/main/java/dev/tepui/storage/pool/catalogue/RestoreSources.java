package dev.tepui.storage.pool.catalogue;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Refused.Kind;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.placement.Groups;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Finds out where the first items of a new table are.
 *
 * @param identity of the pool
 * @param wanted the new table
 */
record RestoreSources(Groups groups, ReplicatedTables.Identity identity, TableDefinition wanted) {
    private static final String BACKUP = "/backup/";
    private static final String IMPORT = "/import/";
    private static final long SECOND_MILLIS = 1_000;

    /** Whoever declares a table again and again would otherwise have a damaged archive read again and again. */
    private static final long PAUSE_MILLIS = 600_000;

    /**
     * Has a job begun that fills a table from {@code source}, or says why that cannot be.
     *
     * @param table the new table's identifier
     */
    CompletionStage<Reply> begin(
            RestoreSource source, Catalogue catalogue, String table, Function<Job, CompletionStage<Reply>> begin) {
        Table origin = origin(source, catalogue);
        if (origin != null && !keyOf(origin.definition()).equals(keyOf(wanted))) {
            return refused(
                    Kind.VALIDATION,
                    "A restored table must have the key of its source: "
                            + String.join(", ", keyOf(origin.definition())));
        }
        if (source.backupArn() != null) {
            Backup backup = backup(source.backupArn(), catalogue);
            return backup == null
                    ? refused(Kind.BACKUP_NOT_FOUND, "Backup not found: " + source.backupArn())
                    : begin.apply(
                            restore(table, of(backup, tableArn(backup.table().name()))));
        }
        if (source.importArn() != null) {
            Job job = catalogue.jobs().get(after(IMPORT, source.importArn()));
            return job != null && job.work() instanceof Job.Import
                    ? begin.apply(job)
                    : refused(Kind.NOT_FOUND, "Import not found: " + source.importArn());
        }
        return beginOfTable(source, catalogue, work -> begin.apply(restore(table, work)));
    }

    /** The table that had the items; null when it is not known, or they come from files. */
    private static Table origin(RestoreSource source, Catalogue catalogue) {
        if (source.backupArn() != null) {
            Backup backup = backup(source.backupArn(), catalogue);
            return backup == null ? null : backup.table();
        }
        if (source.tableName() == null) {
            return null;
        }
        Table present = catalogue.get(source.tableName());
        return present != null && present.continuousBackups().enabled()
                ? present
                : lastBackup(source.tableName(), catalogue).map(Backup::table).orElse(null);
    }

    /** Items are stored by it: with another one nobody would find them. */
    private static List<String> keyOf(TableDefinition table) {
        return table.keySchema().stream()
                .map(element -> element.attribute() + " (" + element.role() + ", type "
                        + table.typeOf(element.attribute()) + ")")
                .toList();
    }

    /** Of the last moment of a table that was deleted. */
    private static Optional<Backup> lastBackup(String table, Catalogue catalogue) {
        return catalogue.backups().values().stream()
                .filter(backup -> backup.type() == Backup.Type.SYSTEM
                        && backup.table().name().equals(table))
                .max(Comparator.comparingLong(Backup::atMillis));
    }

    /**
     * Why the same items could not be restored a moment ago; null when nothing is known to be wrong. A source that
     * names another point in time may be intact, so it is not held back.
     */
    Reply.Refused recentFailure(RestoreSource source, Job job, Catalogue catalogue) {
        long since = identity.epochMillis().getAsLong() - PAUSE_MILLIS;
        return catalogue.jobs().values().stream()
                .filter(other -> other.status() == Job.Status.FAILED
                        && other.endedAtMillis() > since
                        && !other.failure().code().equals(TableRemoval.DELETED.code())
                        && haveSameSource(job, other, source.atMillis() == 0))
                .findFirst()
                .map(other -> new Reply.Refused(
                        Kind.VALIDATION,
                        "The table could not be restored, and is tried again some minutes later: "
                                + other.failure().message()))
                .orElse(null);
    }

    private static boolean haveSameSource(Job one, Job other, boolean atAnyTime) {
        return one.work() instanceof Job.Restore wanted
                && other.work() instanceof Job.Restore failed
                && wanted.archive().isSameAs(failed.archive())
                && (atAnyTime || wanted.atMillis() == failed.atMillis());
    }

    private CompletionStage<Reply> beginOfTable(
            RestoreSource source, Catalogue catalogue, Function<Job.Restore, CompletionStage<Reply>> begin) {
        String name = source.tableName();
        Table present = catalogue.get(name);
        if (present != null && present.continuousBackups().enabled()) {
            return RestorableTimes.of(groups, present, identity.epochMillis().getAsLong())
                    .thenCompose(times -> {
                        long moment = source.atMillis() == 0 ? times.latestMillis() : wholeSecond(source.atMillis());
                        return times.areKnown() && times.include(moment)
                                ? begin.apply(of(present, moment, times, catalogue))
                                : refused(Kind.INVALID_RESTORE_TIME, outside(name, times, moment));
                    });
        }
        Optional<Backup> last = lastBackup(name, catalogue);
        if (last.isEmpty()) {
            return present == null
                    ? refused(Kind.TABLE_NOT_FOUND, "Table not found: " + name)
                    : refused(
                            Kind.RECOVERY_UNAVAILABLE,
                            "Point in time recovery is not enabled for table '" + name + "'");
        }
        long moment = last.get().atMillis();
        return source.atMillis() == 0 || wholeSecond(source.atMillis()) == moment
                ? begin.apply(of(last.get(), tableArn(name)))
                : refused(
                        Kind.INVALID_RESTORE_TIME,
                        outside(name, RestorableTimes.between(moment, moment), source.atMillis()));
    }

    /** Times of restores are whole seconds; others are rounded as the service does. */
    private static long wholeSecond(long millis) {
        return (millis + SECOND_MILLIS / 2) / SECOND_MILLIS * SECOND_MILLIS;
    }

    private static String outside(String table, RestorableTimes times, long atMillis) {
        ArchiveGap gap = times.gapBetween(atMillis, atMillis);
        if (gap != null) {
            return "Table '" + table + "': " + gap.describe();
        }
        return times.areKnown()
                ? "Table '" + table + "' can be restored to moments from "
                        + Instant.ofEpochMilli(times.earliestMillis()) + " to "
                        + Instant.ofEpochMilli(times.latestMillis())
                : "Table '" + table + "' cannot be restored to any moment yet. Please retry later";
    }

    private static Backup backup(String arn, Catalogue catalogue) {
        String id = after(BACKUP, arn);
        Backup backup = catalogue.backups().get(id);
        return backup != null && arn.endsWith(":table/" + backup.table().name() + BACKUP + id) ? backup : null;
    }

    /** Empty when it is not that kind of ARN. */
    private static String after(String mark, String arn) {
        int at = arn.lastIndexOf(mark);
        return at < 0 ? "" : arn.substring(at + mark.length());
    }

    private static Job.Restore of(Backup backup, String tableArn) {
        return new Job.Restore(0, backup.archive(), backup.atMillis(), tableArn, backup.id());
    }

    private Job.Restore of(Table table, long atMillis, RestorableTimes times, Catalogue catalogue) {
        Archive archive = times.archive(identity.pool().get(), table).storableIn(catalogue.poolVersion());
        return new Job.Restore(0, archive, atMillis, tableArn(table.name()), null);
    }

    private String tableArn(String name) {
        return "arn:aws:dynamodb:" + identity.region() + ":000000000000:table/" + name;
    }

    private Job restore(String table, Job.Restore work) {
        return new Job(
                table,
                work,
                work.archive().groups(),
                Collections.emptySortedSet(),
                Job.Status.RUNNING,
                identity.epochMillis().getAsLong(),
                0,
                Job.Counts.NONE,
                null);
    }

    private static CompletionStage<Reply> refused(Kind kind, String message) {
        return CompletableFuture.completedFuture(new Reply.Refused(kind, message));
    }
}
