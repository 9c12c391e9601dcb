package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Trims the change logs of the groups that this node leads. It removes changes that have been delivered to all
 * consumers and are past the retention period of any stream. Trimming is idempotent, so leaders of different terms may
 * run it concurrently.
 */
public final class ChangeLogTrimmer extends PeriodicWorker.Polling {
    private static final int PAGE_CHANGES = 1_000;
    private static final int PAGE_BYTES = 1 << 20;

    /**
     * The retention settings.
     *
     * @param retentionMillis the maximum age of a change
     * @param periodMillis the interval between checks for old changes
     */
    public record Retention(PoolTime poolTime, long retentionMillis, long periodMillis) {}

    private final Groups groups;
    private final Supplier<Catalogue> catalogue;
    private final IntPredicate leads;
    private final Retention retention;

    /** @param leads whether this node leads a group */
    public ChangeLogTrimmer(
            Groups groups,
            Supplier<Catalogue> catalogue,
            IntPredicate leads,
            Scheduler scheduler,
            Retention retention) {
        super("change-log-trimming", retention.periodMillis(), scheduler);
        this.groups = groups;
        this.catalogue = catalogue;
        this.leads = leads;
        this.retention = retention;
        task.withLongRuns();
    }

    @Override
    protected void poll() {
        IntStream.range(0, groups.count())
                .filter(leads)
                .forEach(group -> task.fork("group=" + group, () -> trim(group)));
    }

    /** Trims one table at a time, to leave capacity for client requests. */
    private CompletionStage<Void> trim(int group) {
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        for (Table table : catalogue.get().allTables()) {
            if (table.status() != Table.Status.DELETING) {
                all = all.thenCompose(before -> trim(table, group));
            }
        }
        return all;
    }

    private CompletionStage<Void> trim(Table table, int group) {
        return groups.read(group, new Read.GetCaptures(table.number()), false)
                .thenCompose(reply -> reply instanceof ReadReply.CapturesAre known
                        ? trimPosition(table, group, known)
                        : CompletableFuture.completedFuture(null))
                .thenCompose(last -> last == null
                        ? CompletableFuture.completedFuture(null)
                        : groups.write(group, new Command.TrimChanges(table.number(), last))
                                .thenAccept(trimmed -> {}));
    }

    /** Returns the position up to which the log can be trimmed; null if there is nothing to trim. */
    private CompletionStage<Position> trimPosition(Table table, int group, ReadReply.CapturesAre known) {
        Captures captures = known.captures();
        if (captures.all().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        if (captures.all().stream().anyMatch(capture -> capture.progress() == null)) {
            return lastExpiredPosition(table, group, captures.trimmed(), null);
        }
        Position undelivered = captures.undelivered();
        Position last = undelivered == null ? Position.endOf(known.appliedIndex()) : undelivered;
        return CompletableFuture.completedFuture(last.isAfter(captures.trimmed()) ? last : null);
    }

    /**
     * Returns the position of the last change in the run of expired changes after {@code after}; {@code soFar} if there
     * is none.
     */
    private CompletionStage<Position> lastExpiredPosition(Table table, int group, Position after, Position soFar) {
        long oldest = retention.poolTime().millisOrZero() - retention.retentionMillis();
        return groups.read(group, new Read.GetChanges(table.number(), after, PAGE_CHANGES, PAGE_BYTES), true)
                .thenCompose(reply -> {
                    Position last = soFar;
                    if (reply instanceof ReadReply.ChangesAre page) {
                        for (Change change : page.changes()) {
                            if (change.atMillis() >= oldest) {
                                return CompletableFuture.completedFuture(last);
                            }
                            last = change.position();
                        }
                        if (!page.changes().isEmpty()) {
                            return lastExpiredPosition(table, group, last, last);
                        }
                    }
                    return CompletableFuture.completedFuture(last);
                });
    }
}
