package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.command.WrittenKeysCodec;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves strongly consistent reads of single items from this member's followers. After a read has arrived, the follower
 * asks the leader, behind a read barrier, which keys have been written since its own applied index. If the item is not
 * among them, the local replica has the leader's version. Concurrent reads share one such query. Thread-safe.
 */
final class FollowerReads {
    /** Further reads wait for the next query. With one, they would wait half a round trip on average. */
    static final int QUERIES_IN_FLIGHT_MAX = 2;

    private static final CompletionStage<ReadReply> NEEDS_THE_LEADER = CompletableFuture.completedFuture(null);

    /** What the leader has written after the index {@code since}. */
    private record Confirmation(long since, WrittenKeys written, Frame.Response response) {}

    private final Router router;
    private final Map<Integer, Queries> byGroup = new ConcurrentHashMap<>();

    FollowerReads(Router router) {
        this.router = router;
    }

    /**
     * Completes with null if the read must go to the leader, which also reports a lasting cause of a failure here.
     * Fails only if this member is overloaded.
     */
    CompletionStage<ReadReply> tryRead(int group, Read.GetItem read, Timeline time) {
        LocalReplicas local = router.local();
        String leader = local.replica(group).flatMap(Replica::leader).orElse(null);
        if (leader == null
                || router.isSelf(leader)
                || !local.serves(group)
                || local.mayMiss(group, read, router.targets().index(group))) {
            return NEEDS_THE_LEADER;
        }
        time.enter(Phase.FORWARDING);
        return queriesOf(group, leader)
                .join()
                .thenCompose(confirmation -> {
                    confirmation.response().addTimesTo(time, leader);
                    return readIfUnwritten(group, read, confirmation, time);
                })
                .exceptionally(failure -> {
                    if (Stages.unwrap(failure) instanceof Groups.OverloadedException overloaded) {
                        throw new CompletionException(overloaded);
                    }
                    return null;
                });
    }

    /** Reads never wait behind the queries to a former leader. */
    private Queries queriesOf(int group, String leader) {
        Queries queries = byGroup.get(group);
        if (queries == null || !queries.leader.equals(leader)) {
            queries = new Queries(group, leader);
            byGroup.put(group, queries);
        }
        return queries;
    }

    /**
     * A follower can apply a committed write before the leader does. A client must not see it then, because the leader
     * could still return the previous version to its next read. So the follower checks its own journal afterwards.
     */
    private CompletionStage<ReadReply> readIfUnwritten(
            int group, Read.GetItem read, Confirmation confirmation, Timeline time) {
        LocalReplicas local = router.local();
        long confirmed =
                Math.min(local.appliedIndex(group), confirmation.written().index());
        if (confirmed < confirmation.since() || !confirmation.written().excludes(read.key())) {
            return NEEDS_THE_LEADER;
        }
        return router.readLocally(group, read, time)
                .thenApply(reply -> reply instanceof ReadReply.ItemIs
                                && local.writtenSince(group, confirmed).excludes(read.key())
                        ? reply
                        : null);
    }

    /** The queries to one leader of a group. */
    private final class Queries {
        private final int group;
        private final String leader;
        private int inFlight;

        /** The query that has not been sent yet; null if no read waits for one. */
        private CompletableFuture<Confirmation> next;

        Queries(int group, String leader) {
            this.group = group;
            this.leader = leader;
        }

        /** Returns the result of a query that is sent after this call has begun. */
        CompletionStage<Confirmation> join() {
            CompletableFuture<Confirmation> joined;
            synchronized (this) {
                if (next == null) {
                    next = new CompletableFuture<>();
                }
                joined = next;
            }
            sendNext();
            return joined;
        }

        private void sendNext() {
            CompletableFuture<Confirmation> query;
            synchronized (this) {
                if (next == null || inFlight == QUERIES_IN_FLIGHT_MAX) {
                    return;
                }
                query = next;
                next = null;
                inFlight++;
            }
            long since = router.local().appliedIndex(group);
            byte[] request = Frame.request(MessageKind.WRITTEN_KEYS, group, Frame.indexed(since));
            router.messenger()
                    .send(leader, request, FreshnessWait.LEADER_TIMEOUT)
                    .thenApply(response -> parse(since, response))
                    .whenComplete((confirmation, failure) -> {
                        synchronized (this) {
                            inFlight--;
                        }
                        sendNext();
                        if (failure == null) {
                            query.complete(confirmation);
                        } else {
                            query.completeExceptionally(failure);
                        }
                    });
        }
    }

    private static Confirmation parse(long since, byte[] bytes) {
        Frame.Response response = Frame.parseResponse(bytes);
        if (response.status() != Frame.Status.OK) {
            throw response.failure();
        }
        return new Confirmation(since, WrittenKeysCodec.decode(response.body()), response);
    }
}
