package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.pool.member.membership.MemberMessage.Status;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Safely removes the local replicas of groups that have moved away. For each group, in this order:
 *
 * <ol>
 *   <li><b>Ask</b> the leader whether this node is still in the configuration. It may be: this node's placement can be
 *       stale, and the group can be moving back.
 *   <li><b>Stop</b> the replica. It can no longer be added to the group, because a leader first requests its identity.
 *   <li><b>Ask again.</b> If a leader that is confirmed by a quorum does not have this node in its configuration and is
 *       not changing its members, neither it nor any later leader needs the replica. Otherwise the replica is left
 *       intact, and the node restarts it because the node record still lists it.
 *   <li><b>Delete</b> the replica: first from the node record, then its log, votes, identity and state.
 * </ol>
 *
 * <p>After a crash before the last step, the replica runs again and the procedure starts over. A crash during the last
 * step leaves data that the record does not list, which is deleted before the group starts here again.
 */
final class ReplicaRemover {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRemover.class);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The side effects; all of them block.
     *
     * @param stop stops a replica
     * @param forget deletes a replica
     */
    record Steps(MembershipClient calls, IntConsumer stop, IntConsumer forget, Executor blocking) {}

    private final Steps steps;
    private final Set<Integer> inFlight = ConcurrentHashMap.newKeySet();

    ReplicaRemover(Steps steps) {
        this.steps = steps;
    }

    /** Returns whether a group's replica is being removed, in which case no other code may touch it. */
    boolean isInFlight(int group) {
        return inFlight.contains(group);
    }

    /** Leaves a group if its leader agrees, unless that is already in progress. The caller retries later. */
    void leave(int group) {
        if (!inFlight.add(group)) {
            return;
        }
        requestRelease(group, 0).whenComplete((released, failure) -> {
            if (failure == null && released) {
                steps.blocking().execute(() -> stopAndConfirm(group));
            } else {
                inFlight.remove(group);
            }
        });
    }

    private void stopAndConfirm(int group) {
        try {
            steps.stop().accept(group);
        } catch (RuntimeException failure) {
            LOG.error("cannot stop a replica that has moved away group={}", group, failure);
            inFlight.remove(group);
            return;
        }
        requestRelease(group, 0)
                .whenComplete((released, failure) ->
                        steps.blocking().execute(() -> end(group, failure == null && released)));
    }

    private void end(int group, boolean released) {
        try {
            if (released) {
                steps.forget().accept(group);
                LOG.info("deleted a replica that has moved away group={}", group);
            } else {
                LOG.info("keeping a replica that its group has not released group={}", group);
            }
        } catch (RuntimeException failure) {
            LOG.error("cannot delete a replica that has moved away group={}", group, failure);
        } finally {
            inFlight.remove(group);
        }
    }

    /** Completes with whether the leader releases this node; false if no possible holder of the group confirms that. */
    private CompletionStage<Boolean> requestRelease(int group, int attempt) {
        List<String> holders = steps.calls().otherHolders(group);
        if (attempt >= holders.size()) {
            return CompletableFuture.completedFuture(false);
        }
        return steps.calls()
                .change(holders.get(attempt), MessageKind.RELEASE, group, ASK_TIMEOUT)
                .thenCompose(response -> response.status() == Status.OK
                        ? CompletableFuture.completedFuture(true)
                        : requestRelease(group, attempt + 1));
    }
}
