package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.pool.MemberChange;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers Raft leadership, in one direction at a time. While this node serves, it transfers leadership to the
 * preferred members, one group a second. When this node stops, it drains all its leaderships.
 *
 * <p>A leadership is transferred only after this node has held it for a while and the preferred member reports ready.
 * Otherwise a member that has just returned would get its groups before it is stable, and lose them again.
 */
public final class LeadershipBalancer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipBalancer.class);
    private static final long PERIOD_MILLIS = 1_000;
    private static final long STEADY_MILLIS = 3_000;

    /** How long a drained node stays out of service if it is not stopped. */
    static final long DRAINED_MILLIS = 60_000;

    /** Chooses the preferred leader of each group. */
    @FunctionalInterface
    public interface Preference {
        /**
         * Returns the member that should lead a group.
         *
         * @return empty while the current leader should stay
         */
        Optional<Member> leader(Placement placement, int group);
    }

    private final Supplier<Placement> placement;
    private final Member self;
    private final Consensus consensus;
    private final Scheduler scheduler;
    private final BooleanSupplier ready;
    private final Function<String, CompletionStage<Boolean>> peerReadiness;
    private final Preference preference;
    private final PeriodicTask task;

    /** Since when this node has led each group. Accessed by one task at a time. */
    private final Map<Integer, Long> leadingSinceMillis = new HashMap<>();

    /** Until when this node transfers leaderships away and accepts none. Valid only if {@link #drained}. */
    private volatile long drainUntilMillis;

    private volatile boolean drained;
    private volatile boolean closed;

    /**
     * @param ready whether this node is serving
     * @param peerReadiness asks the member at an address whether it is serving
     */
    public LeadershipBalancer(
            Supplier<Placement> placement,
            Member self,
            Consensus consensus,
            Scheduler scheduler,
            BooleanSupplier ready,
            Function<String, CompletionStage<Boolean>> peerReadiness,
            Preference preference) {
        this.placement = placement;
        this.self = self;
        this.consensus = consensus;
        this.scheduler = scheduler;
        this.ready = ready;
        this.peerReadiness = peerReadiness;
        this.preference = preference;
        this.task = PeriodicTask.of("leader-balancing", PERIOD_MILLIS, scheduler, this::round);
    }

    /** Starts balancing. */
    public void start() {
        task.start();
    }

    /** Returns whether this node is draining its leaderships. It reports not ready meanwhile. */
    public boolean draining() {
        return closed || drained && scheduler.nowMillis() < drainUntilMillis;
    }

    /** Stops balancing. */
    public void close() {
        closed = true;
        task.close();
    }

    /**
     * Transfers every leadership to other members. This node then reports not ready for {@link #DRAINED_MILLIS}, so
     * that it can be stopped before any leadership is transferred back. Completes when all transfers have succeeded or
     * failed, or after {@code timeoutMillis}. Idempotent.
     */
    public CompletionStage<Void> drain(long timeoutMillis) {
        drainUntilMillis = scheduler.nowMillis() + DRAINED_MILLIS;
        drained = true;
        List<CompletableFuture<Void>> moves = new ArrayList<>();
        Map<String, CompletableFuture<Boolean>> readiness = new HashMap<>();
        for (Replica replica : consensus.replicas()) {
            if (replica.isLeader() && replica.status().peers().size() > 1) {
                moves.add(resign(replica, readiness).exceptionally(failure -> {
                    LOG.info("cannot transfer leadership group={} reason={}", replica.group(), FailureText.of(failure));
                    return null;
                }));
            }
        }
        LOG.info("draining the member leaderships={}", moves.size());
        return CompletableFuture.allOf(moves.toArray(CompletableFuture[]::new))
                .acceptEither(scheduler.after(timeoutMillis), ended -> {});
    }

    /**
     * In a rolling restart, one of the other voters has just started, and would make a slow leader. If all are alike,
     * Raft chooses the one with the longest log.
     *
     * @param readiness the responses of the members that were asked already
     */
    private CompletableFuture<Void> resign(Replica replica, Map<String, CompletableFuture<Boolean>> readiness) {
        List<String> others = replica.reachableVoters().stream()
                .filter(voter -> !voter.equals(self.address()))
                .sorted()
                .toList();
        List<CompletableFuture<Boolean>> responses = others.stream()
                .map(voter -> readiness.computeIfAbsent(voter, this::pollReadiness))
                .toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenCompose(responded -> {
                    List<Boolean> areReady =
                            responses.stream().map(CompletableFuture::join).toList();
                    return areReady.contains(true) && areReady.contains(false)
                            ? replica.transferLeadership(others.get(areReady.indexOf(true)))
                                    .exceptionallyCompose(failure -> replica.transferLeadership(null))
                            : replica.transferLeadership(null);
                });
    }

    private CompletableFuture<Boolean> pollReadiness(String address) {
        return peerReadiness.apply(address).toCompletableFuture();
    }

    private void round() {
        if (!draining()) {
            spread();
        }
    }

    private void spread() {
        long now = scheduler.nowMillis();
        Placement placement = this.placement.get();
        boolean hasMoved = false;
        for (Replica replica : consensus.replicas()) {
            if (!replica.isLeader() || !placement.knows(replica.group())) {
                leadingSinceMillis.remove(replica.group());
                continue;
            }
            long since = leadingSinceMillis.computeIfAbsent(replica.group(), group -> now);
            Optional<Member> preferred =
                    preference.leader(placement, replica.group()).filter(member -> !member.equals(self));
            boolean mayMove = preferred.isPresent() && now - since >= STEADY_MILLIS && ready.getAsBoolean();
            if (mayMove && !hasMoved && canTake(placement, replica, preferred.get())) {
                hasMoved = true;
                // Whatever the outcome, wait before the next attempt.
                leadingSinceMillis.put(replica.group(), now);
                move(replica, preferred.get());
            }
        }
    }

    /** A moving group temporarily has extra members, which makes a transfer slow; see MemberChange. */
    private static boolean canTake(Placement placement, Replica replica, Member preferred) {
        List<String> peers = replica.status().peers();
        return MemberChange.surplus(placement, replica.group(), peers).isEmpty()
                && replica.reachableVoters().contains(preferred.address());
    }

    private void move(Replica replica, Member preferred) {
        pollReadiness(preferred.address()).thenAccept(isReady -> {
            if (isReady && !draining()) {
                LOG.info(
                        "transferring leadership to the preferred member group={} member={}",
                        replica.group(),
                        preferred.host());
                replica.transferLeadership(preferred.address());
            }
        });
    }
}
