package dev.tepui.storage.background.comparison;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.ComparedReplica;
import dev.tepui.storage.group.statemachine.HeldSnapshot;
import dev.tepui.storage.model.comparison.ComparisonSchedule;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Worker;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares the replicas of the groups that this member leads, one {@link ComparisonRound} at a time, and computes
 * digests for the other leaders. See docs/decisions/integrity.md. Thread-safe.
 */
public final class ReplicaComparisons implements Worker {
    private static final long POLL_MILLIS = 5_000;

    /** The first pass of a group waits until a bootstrap or a rolling upgrade is likely to be over. */
    private static final long FIRST_PASS_MILLIS = 600_000;

    /** A snapshot that a leader has abandoned is released after one or two of these periods. */
    private static final long RELEASE_MILLIS = 60_000;

    /**
     * The comparison of a group.
     *
     * @param obstacle why it waits, as a sentence; null if nothing prevents it
     */
    public record Status(int group, ComparisonState state, String obstacle) {}

    private final PoolMember pool;
    private final BackgroundRunner runner;
    private final long intervalMillis;
    private final long firstPassMillis;
    private final ComparisonResponder responder;
    private final Executor lane;
    private final PeriodicTask comparing;
    private final PeriodicTask releasing;
    private final AtomicLong requestedMillis = new AtomicLong();
    private final Map<Integer, String> obstacles = new ConcurrentHashMap<>();

    /**
     * Creates the tasks, and registers the handler of other members' requests.
     *
     * @param intervalMillis the age that a group's last verification should never exceed
     */
    public ReplicaComparisons(PoolMember pool, BackgroundRunner runner, long intervalMillis) {
        this.pool = pool;
        this.runner = runner;
        this.intervalMillis = intervalMillis;
        firstPassMillis = runner.nowMillis() + Math.min(FIRST_PASS_MILLIS, intervalMillis / 4);
        responder = new ComparisonResponder(pool.locals()::comparison, pool.repairs(), runner, intervalMillis);
        pool.messages().register(responder, MessageKind.RANGE_DIGEST, MessageKind.DIVERGENCE);
        lane = runner.lane("replica-comparison", 1);
        comparing = PeriodicTask.of("replica-comparison", Math.min(POLL_MILLIS, intervalMillis / 4), runner, this::poll)
                .withLongRuns();
        releasing = PeriodicTask.of("snapshot-release", RELEASE_MILLIS, runner, this::releaseIdleSnapshots);
    }

    @Override
    public void start() {
        comparing.start();
        releasing.start();
    }

    @Override
    public void close() {
        comparing.close();
        releasing.close();
    }

    /**
     * Compares the groups whose last pass began before a time, without pauses. A time that the pool's clock has not
     * reached is ignored, because no pass could satisfy it. Idempotent.
     */
    public void request(long sinceMillis) {
        if (sinceMillis <= pool.clock().estimateMillis().orElse(0)) {
            requestedMillis.accumulateAndGet(sinceMillis, Math::max);
            comparing.wake();
        }
    }

    /** Returns the groups that this member leads, except those with a single voter. Does not block. */
    public List<Status> statuses() {
        return leaders().stream()
                .map(Replica::group)
                .flatMap(
                        group -> pool
                                .locals()
                                .comparison(group)
                                .map(own -> new Status(group, own.state(), obstacle(group)))
                                .stream())
                .toList();
    }

    private String obstacle(int group) {
        String missing = missingPrerequisite();
        return missing == null ? obstacles.get(group) : missing;
    }

    private String missingPrerequisite() {
        return pool.clock().estimateMillis().isEmpty() ? "A majority of the members' clocks has not agreed yet." : null;
    }

    private List<Replica> leaders() {
        Placement placement = pool.placements().get();
        return pool.consensus().replicas().stream()
                .filter(replica -> replica.isLeader()
                        && placement.knows(replica.group())
                        && placement.voters(replica.group()).size() > 1)
                .sorted(Comparator.comparingInt(Replica::group))
                .toList();
    }

    private ComparisonSchedule schedule() {
        // No pass could satisfy a request from before the clocks were set back.
        long requested = requestedMillis.get();
        return new ComparisonSchedule(intervalMillis, requested <= pool.clock().timestampMillis() ? requested : 0);
    }

    private boolean isDue(Replica leader) {
        boolean allowsFirstPass = requestedMillis.get() > 0 || runner.nowMillis() >= firstPassMillis;
        return missingPrerequisite() == null
                && pool.locals()
                        .comparison(leader.group())
                        .map(ComparedReplica::state)
                        .filter(state -> allowsFirstPass || !state.equals(ComparisonState.NONE))
                        .filter(state -> schedule().isDue(state, pool.clock().timestampMillis()))
                        .isPresent();
    }

    /** Queues one round for each group that is due. A group that makes progress is queued again at once. */
    private void poll() {
        List<Replica> due = leaders().stream().filter(this::isDue).toList();
        obstacles.keySet().retainAll(due.stream().map(Replica::group).toList());
        due.forEach(this::enqueue);
    }

    private void enqueue(Replica leader) {
        comparing
                .fork("group=" + leader.group(), () -> CompletableFuture.supplyAsync(() -> tryRound(leader), lane))
                .thenAccept(hasAdvanced -> {
                    if (hasAdvanced && isDue(leader)) {
                        enqueue(leader);
                    }
                });
    }

    private boolean tryRound(Replica leader) {
        Optional<ComparedReplica> own = pool.locals().comparison(leader.group());
        if (own.isEmpty() || !leader.isLeader() || !isDue(leader)) {
            return false;
        }
        try {
            new ComparisonRound(pool, runner, responder, leader).run(own.get(), schedule());
            obstacles.remove(leader.group());
            return true;
        } catch (ComparisonRound.PostponedException postponed) {
            obstacles.put(leader.group(), postponed.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void releaseIdleSnapshots() {
        for (Replica replica : pool.consensus().replicas()) {
            pool.locals()
                    .comparison(replica.group())
                    .flatMap(ComparedReplica::snapshot)
                    .ifPresent(HeldSnapshot::releaseIfIdle);
        }
    }
}
