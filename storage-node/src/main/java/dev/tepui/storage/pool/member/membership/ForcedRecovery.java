package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.QuorumRecovery.Epoch;
import dev.tepui.storage.group.consensus.QuorumRecovery.StalledReplica;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's part in forced recoveries. A <i>plan</i> names one <i>survivor</i> for each group without quorum, and
 * begins a new <i>epoch</i>. Members of different epochs exchange no messages. See docs/decisions/membership.md.
 *
 * <ol>
 *   <li><b>Validate</b> the plan: it includes this member, and the replicas that must survive here are stalled.
 *   <li><b>Record</b> the plan. The member is isolated from then on, and resumes here after a crash.
 *   <li><b>Reset</b> the replicas with {@link ReplicaReset}, and end the isolation.
 *   <li><b>Forget</b> the plan when the catalogue shows that the tables have been repaired.
 * </ol>
 *
 * <p>The member also polls its peers for an epoch that it has missed. It is then isolated at once, and is fenced when a
 * peer reports that the recovery has finished. Only then does it discard its data.
 */
public final class ForcedRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedRecovery.class);
    private static final long PERIOD_MILLIS = 1_000;
    private static final Epoch FIRST = new Epoch(0, true);

    /** This member cannot take part in a plan. */
    public static final class RejectedException extends RuntimeException {
        RejectedException(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * What the operator needs to plan a recovery.
     *
     * @param plan null unless this member takes part in a recovery that has not finished
     * @param replicas the groups of which the data directory has a replica, whether it runs or not
     */
    public record State(long epoch, RecoveryPlan plan, List<Integer> replicas, List<StalledReplica> stalled) {}

    private record RequiredEpoch(long number, String poolId) {}

    private final Supplier<Placement> placement;
    private final Member self;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final ReplicaStates replicas;
    private final Executor blocking;
    private final RecoveryStates states;
    private final PeriodicTask polling;
    private final PeriodicTask checking;

    /** The latest epoch that a peer has reported. */
    private final AtomicLong newestReported = new AtomicLong();

    private volatile RequiredEpoch required = new RequiredEpoch(0, null);

    /**
     * Creates it; {@link #start} begins the polling.
     *
     * @param blocking the membership's blocking thread
     */
    public ForcedRecovery(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            ReplicaStates replicas,
            Scheduler scheduler,
            Executor blocking,
            RecoveryStates states) {
        this.placement = placement;
        this.self = self;
        this.directory = directory;
        this.consensus = consensus;
        this.replicas = replicas;
        this.blocking = blocking;
        this.states = states;
        polling = new PeriodicTask("recovery-epoch-check", PERIOD_MILLIS, scheduler, this::poll).withLongRuns();
        checking = new PeriodicTask(
                        "quorum-loss-detection",
                        PERIOD_MILLIS,
                        scheduler,
                        () -> CompletableFuture.runAsync(() -> engine().checkReplicas(), blocking))
                .withLongRuns();
    }

    /**
     * Isolates this member if its data is older than that epoch, even while no peer is reachable. Before the start.
     *
     * @param poolId the pool that has reached the epoch, or null for any pool. Its successor starts at epoch 0
     */
    public void requireEpoch(long epoch, String poolId) {
        required = new RequiredEpoch(epoch, poolId);
    }

    /** The pool ID is compared on every call, because an empty member learns it only after the start. */
    private long newestKnown() {
        String poolId = required.poolId();
        boolean applies = poolId == null || poolId.equals(directory.node().poolId());
        return Math.max(newestReported.get(), applies ? required.number() : 0);
    }

    /** Call it before {@link Membership#start}: no replica starts until the reachable peers have been asked once. */
    public void start() {
        announce();
        blocking.execute(() -> {
            try {
                react(newestOfPeers().toCompletableFuture().join());
            } catch (RuntimeException failure) {
                LOG.error("cannot check the recovery epoch; retrying delayMillis={}", PERIOD_MILLIS, failure);
            }
        });
        polling.start();
        checking.start();
    }

    /** Stops polling. */
    public void close() {
        polling.close();
        checking.close();
    }

    /** The recovery epoch of this member's data. */
    public long epoch() {
        return record().epoch();
    }

    /** Whether the tables have been repaired for that epoch, as far as this member knows. */
    public boolean isComplete() {
        return states.catalogue().version() >= RecoveryEpoch.repairedVersion(epoch());
    }

    /** Why this member exchanges no messages with others and serves nothing; empty if it does. */
    public Optional<String> isolation() {
        RecoveryRecord record = record();
        if (record.isPending()) {
            return Optional.of("a forced recovery is in progress");
        }
        return record.isFenced() || directory.node().formed() && newestKnown() > record.epoch()
                ? Optional.of("fenced: this member has missed forced recovery " + newestKnown())
                : Optional.empty();
    }

    /** Whether the process must restart, which deletes the superseded data. */
    public boolean isFenced() {
        return record().isFenced();
    }

    /** Never blocks. */
    public State state() {
        RecoveryRecord record = record();
        List<Integer> replicas = List.copyOf(directory.node().replicas());
        return new State(record.epoch(), record.plan(), replicas, engine().stalled());
    }

    /**
     * Takes part in a forced recovery. Idempotent. Completes when the replicas have been reset, and fails with
     * {@link RejectedException} if nothing has been changed.
     */
    public CompletionStage<Void> begin(RecoveryPlan plan) {
        return CompletableFuture.runAsync(
                () -> {
                    if (plan.epoch() != epoch()) {
                        validate(plan);
                        LOG.warn("starting a forced recovery epoch={} survivors={}", plan.epoch(), plan.survivors());
                        save(RecoveryRecord.accepted(plan));
                    }
                    carryOut();
                },
                blocking);
    }

    private void validate(RecoveryPlan plan) {
        String host = self.host();
        if (plan.epoch() < Math.max(epoch(), newestKnown()) || isFenced()) {
            throw new RejectedException("a later forced recovery has superseded this plan or this member");
        }
        if (!plan.members().contains(host)) {
            throw new RejectedException("the plan does not include " + host);
        }
        List<Integer> stalled =
                engine().stalled().stream().map(StalledReplica::group).toList();
        List<Integer> own = plan.groupsOn(host);
        if (!stalled.containsAll(own)) {
            throw new RejectedException("the plan requires stalled replicas of the groups " + own
                    + " on this member, but the stalled ones are " + stalled);
        }
    }

    private void carryOut() {
        RecoveryRecord record = record();
        if (record.isPending()) {
            new ReplicaReset(self, directory, consensus, this.replicas, states, record.plan()).run();
            save(record.carriedOut());
        }
    }

    private CompletionStage<Void> poll() {
        return newestOfPeers().thenAcceptAsync(this::react, blocking);
    }

    /** Never fails. */
    private CompletionStage<Epoch> newestOfPeers() {
        CompletionStage<Epoch> newest = CompletableFuture.completedFuture(FIRST);
        if (!directory.node().formed()) {
            return newest;
        }
        Comparator<Epoch> byProgress = Comparator.comparingLong(Epoch::number).thenComparing(Epoch::isComplete);
        for (var member : placement.get().allMembers()) {
            if (!member.equals(self)) {
                newest = newest.thenCombine(
                        engine().epochOf(member.address()).exceptionally(unreachable -> FIRST),
                        (one, other) -> byProgress.compare(one, other) < 0 ? other : one);
            }
        }
        return newest;
    }

    private void react(Epoch peers) {
        newestReported.accumulateAndGet(peers.number(), Math::max);
        announce();
        RecoveryRecord record = record();
        if (record.isFenced()) {
            return;
        }
        if (peers.number() > record.epoch() && isEmpty()) {
            save(RecoveryRecord.of(peers.number()));
        } else if (peers.number() > record.epoch() && peers.isComplete()) {
            LOG.warn("fenced by a forced recovery; the restart deletes this member's data epoch={}", peers.number());
            save(record.fenced());
        } else if (record.isPending()) {
            carryOut();
        } else if (record.plan() != null && isComplete()) {
            LOG.info("the forced recovery has finished epoch={}", record.epoch());
            save(RecoveryRecord.of(record.epoch()));
        }
    }

    /** A learner of the catalogue has data that the node record does not list. */
    private boolean isEmpty() {
        NodeRecord node = directory.node();
        return node.origin() == NodeRecord.Origin.REJOINED
                && node.replicas().isEmpty()
                && states.catalogue().placement() == null
                && !engine().hasEntries(Replica.CATALOGUE);
    }

    private void save(RecoveryRecord changed) {
        directory.save(changed);
        announce();
    }

    private void announce() {
        engine().enter(new Epoch(epoch(), isComplete()), isolation().isPresent());
    }

    private RecoveryRecord record() {
        return directory.recovery();
    }

    private QuorumRecovery engine() {
        return consensus.recovery();
    }
}
