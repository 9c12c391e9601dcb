package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.task.Scheduler;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects when a newly started replica has caught up, by waiting until it has applied a read index from its leader. The
 * replica's own state is not enough: until it has heard enough from the leader, it believes that nothing is missing.
 */
public final class CatchUpTracker {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUpTracker.class);
    private static final long PAUSE_MILLIS = 50;

    private final IntFunction<CompletionStage<Long>> barrier;
    private final IntToLongFunction appliedIndex;
    private final Scheduler scheduler;
    private final Set<Integer> watched = ConcurrentHashMap.newKeySet();
    private final Set<Integer> caughtUp = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Creates the tracker.
     *
     * @param barrier asks a group's leader for an index that covers everything acknowledged before
     * @param appliedIndex the applied index of the local replica
     */
    public CatchUpTracker(
            IntFunction<CompletionStage<Long>> barrier, IntToLongFunction appliedIndex, Scheduler scheduler) {
        this.barrier = barrier;
        this.appliedIndex = appliedIndex;
        this.scheduler = scheduler;
    }

    /** Starts tracking a replica that is a member of its group. Idempotent. */
    public void watch(int group) {
        if (watched.add(group)) {
            ask(group);
        }
    }

    /** Stops tracking a replica that has stopped. */
    public void forget(int group) {
        watched.remove(group);
        caughtUp.remove(group);
    }

    /** Returns whether the replica has caught up at least once since it started. */
    public boolean wasCaughtUp(int group) {
        return caughtUp.contains(group);
    }

    /** Stops polling. */
    public void close() {
        closed = true;
    }

    private void ask(int group) {
        if (closed || !watched.contains(group)) {
            return;
        }
        barrier.apply(group).whenComplete((index, failure) -> {
            if (failure == null) {
                await(group, index);
            } else {
                scheduler.schedule(() -> ask(group), PAUSE_MILLIS);
            }
        });
    }

    private void await(int group, long index) {
        if (closed || !watched.contains(group)) {
            return;
        }
        if (appliedIndex.applyAsLong(group) >= index) {
            caughtUp.add(group);
            LOG.debug("the replica has caught up group={} index={}", group, index);
        } else {
            scheduler.schedule(() -> await(group, index), PAUSE_MILLIS);
        }
    }
}
