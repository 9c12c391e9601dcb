package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.pool.member.membership.MemberMessage.Response;
import dev.tepui.storage.pool.member.membership.MemberMessage.Status;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Acquires the replicas that belong on this node but are missing, because the node has lost its data or a group is
 * moving here. For each group, in this order:
 *
 * <ol>
 *   <li><b>Leave.</b> The leader removes this node from the configuration, and the change is committed. Until then this
 *       node's vote counts, and a voter that has lost its state can lose acknowledged writes, so nothing of the group
 *       runs here yet.
 *   <li><b>Start.</b> The remains of an earlier replica are deleted. The local replica starts without members, so it
 *       neither stands for election nor votes.
 *   <li><b>Join.</b> The leader catches this node up (snapshot, then log) and adds it. The leader of a moving group
 *       does this on its own initiative and only reports here when it is done.
 *   <li><b>Record.</b> The data directory records that the group is here.
 * </ol>
 *
 * <p>Every step is idempotent: removing an absent member or adding a present one changes nothing. Before the second
 * step, the data directory records that the replica may soon be in the configuration. After a crash the replica then
 * restarts from its data, since the group may need its vote, and continues with the third step; without that record the
 * group starts over. Failed steps are retried. Only a few groups rejoin at a time, so that snapshots do not crowd out
 * the pool's work.
 *
 * <p>A replica that has lost only its state may be needed for the quorum that would remove it. It then copies the state
 * from another member, and keeps its log and its identity.
 */
final class ReplicaRejoiner {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRejoiner.class);
    private static final int GROUPS_AT_ONCE = 3;
    private static final long PAUSE_MILLIS = 300;

    /** These take longer than an election. */
    private static final int ATTEMPTS_BEFORE_COPY = 15;

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    /** Joining includes a snapshot transfer. If it takes longer, the request is retried and keeps waiting. */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);

    /**
     * The queries and side effects that the rejoiner needs.
     *
     * @param wanted whether a group still belongs here; if not, its rejoin is aborted
     * @param moving whether a group is moving here, so that its leader adds this node in due course
     * @param leads whether this node leads a group; it is then a member, and no other node can confirm that
     * @param begun whether the local replica has been started without members and is running
     * @param start starts the local replica; blocks
     * @param note records that a group is here; blocks
     * @param lacksState whether the local replica has lost only its state
     * @param copyState tries to restore that state
     */
    record Steps(
            MembershipClient calls,
            IntPredicate wanted,
            IntPredicate moving,
            IntPredicate leads,
            IntPredicate begun,
            IntConsumer start,
            IntConsumer note,
            IntPredicate lacksState,
            IntFunction<CompletionStage<Void>> copyState,
            Executor blocking,
            Scheduler scheduler) {}

    private final Steps steps;
    private final String self;
    private final BooleanSupplier closed;
    private final Queue<Integer> waiting = new ArrayDeque<>();

    /** The queued groups and those in progress. */
    private final Set<Integer> inFlight = new HashSet<>();

    private int running;

    ReplicaRejoiner(Steps steps, String self, BooleanSupplier closed) {
        this.steps = steps;
        this.self = self;
        this.closed = closed;
    }

    /** Starts acquiring a group's replica, unless that is already in progress. */
    void rejoin(int group) {
        synchronized (this) {
            if (!inFlight.add(group)) {
                return;
            }
            waiting.add(group);
        }
        nextGroup();
    }

    /** Returns whether a group is queued or in progress. */
    synchronized boolean isInFlight(int group) {
        return inFlight.contains(group);
    }

    private void nextGroup() {
        Integer group;
        synchronized (this) {
            if (running >= GROUPS_AT_ONCE || waiting.isEmpty()) {
                return;
            }
            group = waiting.poll();
            running++;
        }
        if (steps.begun().test(group)) {
            join(group, null, 0);
        } else {
            leave(group, null, 0);
        }
    }

    private void end(int group) {
        synchronized (this) {
            inFlight.remove(group);
            running--;
        }
        nextGroup();
    }

    /** Whatever the outcome, the next reconciliation continues. */
    private void copyState(int group) {
        steps.copyState().apply(group).whenComplete((copied, failure) -> {
            if (failure != null) {
                LOG.warn(
                        "cannot copy the state of a group; retrying group={} reason={}",
                        group,
                        FailureText.of(failure));
            }
            end(group);
        });
    }

    private void leave(int group, String leader, int attempt) {
        requestChange(
                group,
                MessageKind.REMOVE,
                leader,
                attempt,
                () -> onBlockingThread(group, () -> {
                    steps.start().accept(group);
                    join(group, null, 0);
                }));
    }

    private void join(int group, String leader, int attempt) {
        requestChange(
                group,
                MessageKind.ADD,
                leader,
                attempt,
                () -> onBlockingThread(group, () -> {
                    steps.note().accept(group);
                    LOG.info("joined a group as a voter group={}", group);
                    end(group);
                }));
    }

    /** Sends the request to the leader, searching for it among the other voters, until it confirms. */
    private void requestChange(int group, MessageKind kind, String leader, int attempt, Runnable then) {
        if (closed.getAsBoolean()) {
            return;
        }
        if (!steps.wanted().test(group)) {
            LOG.info("aborting the rejoin of a group that is no longer placed on this member group={}", group);
            end(group);
            return;
        }
        if (kind == MessageKind.ADD && steps.lacksState().test(group)) {
            end(group);
            return;
        }
        if (kind == MessageKind.ADD && steps.leads().test(group)) {
            then.run();
            return;
        }
        if (kind == MessageKind.REMOVE
                && attempt >= ATTEMPTS_BEFORE_COPY
                && steps.lacksState().test(group)) {
            copyState(group);
            return;
        }
        List<String> others = steps.calls().otherHolders(group);
        if (others.isEmpty()) {
            // In a single-voter group, this node soon becomes leader if it is a member.
            steps.scheduler().schedule(() -> requestChange(group, kind, null, attempt + 1, then), PAUSE_MILLIS);
            return;
        }
        String target = leader != null ? leader : others.get(attempt % others.size());
        Duration timeout = kind == MessageKind.REMOVE ? LEAVE_TIMEOUT : JOIN_TIMEOUT;
        steps.calls().change(target, kind, group, timeout).whenComplete((response, failure) -> {
            if (failure == null && response.status() == Status.OK) {
                then.run();
                return;
            }
            String hint = failure == null ? hint(response, target) : null;
            // Follow a leader hint immediately, but do not spin between two nodes that point at each other.
            long pause = hint != null && leader == null ? 1 : PAUSE_MILLIS;
            if (attempt % 20 == 19) {
                Level level = steps.moving().test(group) ? Level.INFO : Level.WARN;
                LOG.atLevel(level)
                        .log(
                                "still trying to rejoin a group group={} attempts={} reason={}",
                                group,
                                attempt + 1,
                                failure == null ? response.status() + " " + response.text() : FailureText.of(failure));
            }
            steps.scheduler().schedule(() -> requestChange(group, kind, hint, attempt + 1, then), pause);
        });
    }

    /** Returns the leader hint of a response, or null if it is not useful. */
    private String hint(Response response, String asked) {
        boolean useful = response.status() == Status.NOT_LEADER
                && !response.text().isEmpty()
                && !response.text().equals(asked)
                && !response.text().equals(self);
        return useful ? response.text() : null;
    }

    private void onBlockingThread(int group, Runnable step) {
        steps.blocking().execute(() -> {
            try {
                step.run();
            } catch (RuntimeException failure) {
                LOG.error("cannot rejoin a group; retrying group={}", group, failure);
                steps.scheduler().schedule(() -> end(group), Membership.RETRY_MILLIS);
            }
        });
    }
}
