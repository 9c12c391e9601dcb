package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Worker;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plans and performs group splits. The <i>parent</i> keeps the lower hashes, and the <i>child</i> is the new group. The
 * parent's leader takes these steps:
 *
 * <ol>
 *   <li><b>Plan</b> the split in the catalogue, if {@link SplitPolicy} wants one and all voters are available. An
 *       unavailable member cannot help the child until the child has a leader.
 *   <li><b>Prepare</b> the child's state in small log entries, so that the split itself is brief.
 *   <li><b>Split</b> with one log entry, once the parent has no transaction in flight.
 *   <li><b>Start</b> an election on the local replica of the child, and wait until the child responds.
 *   <li><b>Finish</b> the split in the catalogue, which routes the child's hashes to it.
 * </ol>
 *
 * <p>The coordinator is stateless. The plan is stored in the placement and every step is idempotent, so a new leader
 * can resume after a failover. See docs/decisions/sharding.md.
 */
public final class SplitCoordinator implements Worker {
    private static final Logger LOG = LoggerFactory.getLogger(SplitCoordinator.class);
    private static final long PERIOD_MILLIS = 500;

    /** The retry delay. It is short because clients wait while a group is being split. */
    private static final long PAUSE_MILLIS = 20;

    /**
     * After this time, the split entry copies the rest. Requests that start backups and restores wait for a planned
     * split, and fail after ten seconds.
     */
    private static final long PREPARATION_MILLIS = 5_000;

    /** Maximum attempts per round. The next round starts over, because the leader may have changed. */
    private static final int TRIES = 250;

    private final Groups groups;
    private final Placements placements;
    private final Supplier<GroupLoads> loads;
    private final IntFunction<Optional<Replica>> replica;
    private final Scheduler scheduler;
    private final PeriodicTask task;
    private final AtomicLong completedSplits = new AtomicLong();
    private volatile boolean closed;

    /** Why the catalogue rejected the last plan; null if it accepted it. A rejected plan is resubmitted repeatedly. */
    private volatile String obstacle;

    /** @param replica returns this node's replica of a group */
    public SplitCoordinator(
            Groups groups,
            Placements placements,
            Supplier<GroupLoads> loads,
            IntFunction<Optional<Replica>> replica,
            Scheduler scheduler) {
        this.groups = groups;
        this.placements = placements;
        this.loads = loads;
        this.replica = replica;
        this.scheduler = scheduler;
        this.task = new PeriodicTask("group-splitting", PERIOD_MILLIS, scheduler, this::round);
    }

    @Override
    public void start() {
        task.start();
    }

    @Override
    public void close() {
        closed = true;
        task.close();
    }

    /** Returns the number of splits that this node has completed. */
    public long split() {
        return completedSplits.get();
    }

    private CompletionStage<Void> round() {
        Placement placement = placements.get();
        PlannedSplit planned = placement.planned();
        if (planned != null) {
            return leader(planned.group())
                    .map(leader -> performSplit(leader, planned, placement.plannedChild()))
                    .orElseGet(SplitCoordinator::nothing);
        }
        return SplitPolicy.forCells(placement, loads.get())
                .filter(wanted -> leader(wanted.group())
                        .filter(Replica::isLeaderWithAllVoters)
                        .isPresent())
                .map(this::plan)
                .orElseGet(SplitCoordinator::nothing);
    }

    private Optional<Replica> leader(int group) {
        return this.replica.apply(group).filter(Replica::isLeader);
    }

    private static CompletionStage<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> plan(PlannedSplit wanted) {
        return groups.write(Replica.CATALOGUE, new Command.BeginSplit(wanted.group(), wanted.firstHash()))
                .thenAccept(reply -> {
                    String reason = reply instanceof Reply.Rejected rejected ? rejected.message() : null;
                    if (reason != null && !reason.equals(obstacle)) {
                        LOG.info(
                                "group split postponed group={} firstHash={} reason={}",
                                wanted.group(),
                                wanted.firstHash(),
                                reason);
                    }
                    obstacle = reason;
                });
    }

    private CompletionStage<Void> performSplit(Replica leader, PlannedSplit planned, int child) {
        CompletionStage<Void> prepared = prepare(planned, child, scheduler.nowMillis() + PREPARATION_MILLIS);
        return prepared.thenCompose(done -> split(leader, planned, child, 0)).thenCompose(at -> {
            Split split = new Split(planned.group(), child, planned.firstHash(), at.index(), at.atMillis());
            return awaitNewGroup(child, 0).thenCompose(responses -> finish(split));
        });
    }

    /** Sends one step at a time, so that a client's write waits for at most one. */
    private CompletionStage<Void> prepare(PlannedSplit planned, int child, long endMillis) {
        return groups.write(planned.group(), new Command.PrepareSplit(child, planned.firstHash()))
                .thenCompose(reply -> reply instanceof Reply.Done || closed || scheduler.nowMillis() >= endMillis
                        ? nothing()
                        : scheduler.after(1).thenCompose(over -> prepare(planned, child, endMillis)));
    }

    /**
     * Splits the group as soon as it has no transaction in flight. Each attempt reads the voters again, because a
     * member that has lost its data in the meantime cannot bootstrap the new group.
     */
    private CompletionStage<Reply.SplitAt> split(Replica leader, PlannedSplit planned, int child, int tries) {
        return leader.identities()
                .thenCompose(voters ->
                        groups.write(planned.group(), new Command.SplitGroup(child, planned.firstHash(), voters)))
                .thenCompose(reply -> {
                    if (reply instanceof Reply.SplitAt at) {
                        return CompletableFuture.completedFuture(at);
                    }
                    if (closed || tries >= TRIES) {
                        throw new OperationalException("group " + planned.group() + " cannot be split yet: " + reply);
                    }
                    return scheduler.after(PAUSE_MILLIS).thenCompose(over -> split(leader, planned, child, tries + 1));
                });
    }

    /**
     * Waits for this node's replica of the new group, and then for the group to respond. If this node has just lost its
     * data, the others may have bootstrapped the group without it; it gets its replica once the catalogue knows the
     * group.
     */
    private CompletionStage<Void> awaitNewGroup(int child, int tries) {
        Optional<Replica> replica = this.replica.apply(child);
        if (replica.isEmpty() && !closed && tries < TRIES) {
            return scheduler.after(PAUSE_MILLIS).thenCompose(over -> awaitNewGroup(child, tries + 1));
        }
        replica.filter(own -> own.leader().isEmpty()).ifPresent(own -> own.campaign(Replica.Creation.SPLIT));
        return groups.read(child, new Read.GetTime(1), true).thenAccept(response -> {});
    }

    private CompletionStage<Void> finish(Split split) {
        return groups.write(Replica.CATALOGUE, new Command.FinishSplit(split)).thenAccept(reply -> {
            if (!(reply instanceof Reply.Done)) {
                throw new IllegalStateException("unexpected reply from the catalogue: " + reply);
            }
            completedSplits.incrementAndGet();
            LOG.info(
                    "group split complete group={} newGroup={} firstHash={} logIndex={}",
                    split.parent(),
                    split.child(),
                    split.firstHash(),
                    split.index());
        });
    }
}
