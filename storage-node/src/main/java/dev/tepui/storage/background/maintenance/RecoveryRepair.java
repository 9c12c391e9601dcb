package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.InventoryIs;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the catalogue and the groups agree again after a forced recovery, on the catalogue's leader. It keeps no state,
 * so a new leader starts over. {@link RepairPlan} decides the steps.
 */
public final class RecoveryRepair extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryRepair.class);
    private static final long PERIOD_MILLIS = 500;
    private static final CompletionStage<Void> DONE = CompletableFuture.completedFuture(null);

    private final PoolMember pool;

    /** Creates the task; {@link #start} schedules it. */
    public RecoveryRepair(PoolMember pool, Scheduler scheduler) {
        super("recovery-repair", PERIOD_MILLIS, scheduler);
        this.pool = pool;
        task.withLongRuns();
    }

    @Override
    protected CompletionStage<Void> round() {
        if (pool.recovery().isComplete() || pool.recovery().isolation().isPresent() || !pool.leads(Replica.CATALOGUE)) {
            return DONE;
        }
        long epoch = pool.recovery().epoch();
        // The catalogue is read last, so that it has every table that a group has stored since the recovery.
        return inventories()
                .thenCompose(found -> pool.tables().latest().thenCompose(latest -> repair(epoch, latest, found)));
    }

    private CompletionStage<List<InventoryIs>> inventories() {
        List<CompletableFuture<ReadReply>> replies = IntStream.range(
                        0, pool.router().count())
                .mapToObj(group ->
                        pool.router().read(group, new Read.GetInventory(), true).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                .thenApply(all -> replies.stream()
                        .map(reply -> (InventoryIs) reply.join())
                        .toList());
    }

    private CompletionStage<Void> repair(long epoch, Catalogue catalogue, List<InventoryIs> inventories) {
        CompletionStage<Void> done = DONE;
        if (catalogue.version() < RecoveryEpoch.repairedVersion(epoch)) {
            long now = pool.clock().timestampMillis();
            for (RepairPlan.Step step : RepairPlan.of(epoch, catalogue, inventories, now)) {
                done = done.thenCompose(previous -> perform(step));
            }
        }
        return done;
    }

    private CompletionStage<Void> perform(RepairPlan.Step step) {
        return pool.router().write(step.group(), step.command()).thenAccept(reply -> {
            if (reply instanceof Reply.Rejected rejected) {
                throw new OperationalException(
                        "group " + step.group() + " rejected " + step.command() + ": " + rejected.message());
            }
            if (!(step.command() instanceof Command.ReopenTable)) {
                LOG.info("repaired a group after a forced recovery group={} command={}", step.group(), step.command());
            }
        });
    }
}
