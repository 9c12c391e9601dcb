package dev.tepui.storage.node.standalone;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.FinalBackupStep;
import dev.tepui.storage.pool.control.catalogue.GenerationSealStep;
import dev.tepui.storage.pool.control.catalogue.IndexCompletionStep;
import dev.tepui.storage.pool.control.catalogue.TableDrainStep;
import dev.tepui.storage.pool.control.catalogue.TableRemovalStep;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.control.catalogue.TimeToLivePropagationStep;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Completes a table change at once, instead of at the pace of the background tasks. It takes the same idempotent steps
 * as they do, so both may work on a table concurrently. Thread-safe and non-blocking.
 */
final class TableSettler {
    /** The periodic tasks for which a step may wait. */
    private static final List<String> AWAITED_TASKS = List.of("ttl-indexing", "index-loading", "change-delivery");

    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);

    private final NodeExtension.Host host;
    private final TableRemovalStep removal;
    private final List<TableStep> steps;

    TableSettler(NodeExtension.Host host) {
        this.host = host;
        PoolMember pool = host.pool();
        removal = new TableRemovalStep(
                pool.router(), pool.tables()::current, new FinalBackupStep(pool.router(), pool::poolId, pool.clock()));
        steps = List.of(
                removal,
                ConsumerPropagationStep.of(pool.router(), pool.tables()::current),
                new TableDrainStep(
                        pool.tables()::current,
                        new GenerationSealStep(
                                pool.router(), pool.clock(), host.api().scheduler())),
                new IndexCompletionStep(pool.router()),
                new TimeToLivePropagationStep(pool.router()));
    }

    /** Drops a DELETING table without a final backup. */
    CompletionStage<Boolean> drop(Table table) {
        return removal.remove(table);
    }

    /** Completes with true when no change of the table is in progress, or with false after {@code limit}. */
    CompletionStage<Boolean> settle(Table table, Duration limit) {
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        advance(table.id(), System.nanoTime() + limit.toNanos(), settled);
        return settled;
    }

    private void advance(String id, long deadlineNanos, CompletableFuture<Boolean> settled) {
        host.pool()
                .tables()
                .latest()
                .thenCompose(catalogue -> takeSteps(catalogue, id))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        settled.completeExceptionally(failure);
                    } else if (done || System.nanoTime() - deadlineNanos >= 0) {
                        settled.complete(done);
                    } else {
                        AFTER_PAUSE.execute(() -> advance(id, deadlineNanos, settled));
                    }
                });
    }

    /** Completes with true if there was nothing to do. */
    private CompletionStage<Boolean> takeSteps(Catalogue catalogue, String id) {
        Table table = catalogue.withId(id);
        if (table == null || table.generation().isDeleted()) {
            return CompletableFuture.completedFuture(true);
        }
        if (table.status() == Table.Status.DELETING && table.continuousBackups().enabled()) {
            // Only the background task takes the final backup, because two takers would choose different times.
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<?>[] taken = steps.stream()
                .filter(step -> step.isNeeded(table))
                .map(step -> step.take(table).toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        if (taken.length == 0) {
            return CompletableFuture.completedFuture(table.status() != Table.Status.DELETING);
        }
        return CompletableFuture.allOf(taken).thenApply(all -> {
            AWAITED_TASKS.forEach(host.runNow());
            return false;
        });
    }
}
