package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.job.RetryPolicy;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Determines whether a table's archive has reached an export's recovery point. Thread-safe and non-blocking. */
final class ArchiveEnds {
    /** The state of the archive relative to an export's recovery point. */
    sealed interface End {
        /** Changes before the export's recovery point may still be on their way to the store. */
        record Ahead() implements End {}

        /** The archive is complete up to the export's recovery point; {@code archive} has the ends of its groups. */
        record Reached(Archive archive) implements End {}

        /** The export cannot know that the archive is complete, and fails with that message. */
        record Unavailable(String message) implements End {}
    }

    private static final End LOST =
            new End.Unavailable("Point-in-time recovery was disabled or restarted before all items could be exported");
    private static final End OVERDUE = new End.Unavailable(
            "The table's changes were not archived within an hour. Check the pool's object store, then export again");

    private final Groups groups;
    private final Supplier<Catalogue> catalogue;
    private final LongSupplier nowMillis;

    /** Keyed by job ID. */
    private final Map<String, CompletableFuture<End>> responses = new ConcurrentHashMap<>();

    ArchiveEnds(Groups groups, Supplier<Catalogue> catalogue, LongSupplier nowMillis) {
        this.groups = groups;
        this.catalogue = catalogue;
        this.nowMillis = nowMillis;
    }

    /** Returns the last known state. While it is {@link End.Ahead}, the call also starts a refresh for a later call. */
    End of(Job job) {
        CompletableFuture<End> last = responses.get(job.id());
        boolean hasResponse = last != null && last.isDone();
        End end = hasResponse && !last.isCompletedExceptionally() ? last.join() : new End.Ahead();
        if (end instanceof End.Ahead && (last == null || hasResponse)) {
            responses.keySet().retainAll(catalogue.get().jobs().keySet());
            responses.put(job.id(), query((Job.Export) job.work()));
        }
        return end;
    }

    private CompletableFuture<End> query(Job.Export export) {
        Catalogue now = catalogue.get();
        Table table = now.allTables().stream()
                .filter(one -> one.id().equals(export.archive().table()))
                .findFirst()
                .orElse(null);
        if (table == null
                || table.generation().isHidden() && !table.continuousBackups().enabled()) {
            // The last backup of a deleted or replaced table is made when its archive is complete.
            return CompletableFuture.completedFuture(now.backups().values().stream()
                    .map(Backup::archive)
                    .filter(export.archive()::isSameAs)
                    .<End>map(End.Reached::new)
                    .findFirst()
                    .orElse(LOST));
        }
        if (!export.archive().name().equals(table.continuousBackups().archive())) {
            return CompletableFuture.completedFuture(LOST);
        }
        long askedMillis = nowMillis.getAsLong();
        End notYet = askedMillis - export.toMillis() < RetryPolicy.OUTAGE_MAX_MILLIS ? new End.Ahead() : OVERDUE;
        return RestorableTimes.of(groups, table, askedMillis)
                .thenApply(times -> endOf(export, times, notYet))
                .toCompletableFuture();
    }

    private static End endOf(Job.Export export, RestorableTimes times, End notYet) {
        ArchiveGap gap =
                times.gapBetween(export.fromMillis() > 0 ? export.fromMillis() : export.toMillis(), export.toMillis());
        if (gap != null) {
            return new End.Unavailable(times.describe(gap));
        }
        return times.lastMillis() >= export.toMillis()
                ? new End.Reached(export.archive().endingAt(times.ends()))
                : notYet;
    }
}
