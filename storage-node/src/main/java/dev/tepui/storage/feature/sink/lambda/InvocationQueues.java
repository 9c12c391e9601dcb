package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FunctionError;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Waiting;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Presence;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Wake;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Holds the batches of the groups that this member leads until an instance claims them, and then until their result
 * arrives or they time out. The sinks bound the number of batches. Thread-safe; it sends messages and completes stages
 * outside its lock.
 *
 * <p>When a function's queue stops being empty, the members with instances are woken. A lost wake-up is repeated in
 * response to the next {@link Presence}, so failures to send one need no handling.
 */
final class InvocationQueues {
    /** A member counts as having instances for this long, which covers one lost {@link Presence}. */
    static final long PRESENCE_VALID_MILLIS = 2 * FunctionInstances.PRESENCE_MILLIS + 1_000;

    /** How long a batch waits for a first instance before the sink reports that none is connected. */
    static final long NO_INSTANCE_MILLIS = 1_000;

    /** The time for the event and the result to travel, in addition to the handler's timeout. */
    static final long TRANSIT_MILLIS = 500;

    private static final Waiting NOT_WANTED = new Waiting("the sink or the group's leader has changed");
    private static final FunctionError EXITED = new FunctionError("the function exited during an invocation");

    private record Pending(Invocation invocation, long queuedAtMillis, CompletableFuture<SendOutcome> outcome) {}

    private record Running(Pending pending, long expiresAtMillis) {}

    private static final class Queue {
        private final Deque<Pending> waiting = new ArrayDeque<>();

        /** The time of the last {@link Presence} of each member with instances. */
        private final Map<String, Long> members = new HashMap<>();
    }

    private final MemberLink link;
    private final LongSupplier nowMillis;
    private final RandomGenerator random;
    private final Map<String, Queue> queues = new HashMap<>();
    private final Map<String, Running> running = new HashMap<>();

    /** {@code nowMillis} is monotonic, and {@code random} generates the request IDs. */
    InvocationQueues(MemberLink link, LongSupplier nowMillis, RandomGenerator random) {
        this.link = link;
        this.nowMillis = nowMillis;
        this.random = random;
    }

    /** Queues a batch. It waits for as long as instances are connected, even if all of them are busy. */
    CompletionStage<SendOutcome> invoke(Invocation invocation) {
        Pending pending = new Pending(invocation, nowMillis.getAsLong(), new CompletableFuture<>());
        enqueue(pending, false);
        return pending.outcome();
    }

    private void enqueue(Pending pending, boolean atFront) {
        String function = pending.invocation().function();
        List<String> members;
        synchronized (this) {
            Queue queue = queueOf(function);
            members = queue.waiting.isEmpty() ? List.copyOf(queue.members.keySet()) : List.of();
            if (atFront) {
                queue.waiting.addFirst(pending);
            } else {
                queue.waiting.addLast(pending);
            }
        }
        // An idle local instance takes the batch at once, and the other members then need no message.
        if (members.contains(link.self())) {
            wake(link.self(), function);
        }
        members.stream().filter(member -> !member.equals(link.self())).forEach(member -> wake(member, function));
    }

    private Queue queueOf(String function) {
        return queues.computeIfAbsent(function, unused -> new Queue());
    }

    private void wake(String member, String function) {
        if (hasWaiting(function)) {
            link.send(member, new Wake(link.self(), function));
        }
    }

    private synchronized boolean hasWaiting(String function) {
        Queue queue = queues.get(function);
        return queue != null && !queue.waiting.isEmpty();
    }

    /** Records that a member has instances, and wakes it if batches are waiting. */
    void onPresence(Presence presence) {
        for (String function : presence.functions()) {
            synchronized (this) {
                queueOf(function).members.put(presence.sender(), nowMillis.getAsLong());
            }
            wake(presence.sender(), function);
        }
    }

    /** Starts the oldest batch of a function; returns null if there is none. */
    Claimed claim(String function) {
        List<Pending> obsolete = new ArrayList<>();
        Claimed claimed = null;
        synchronized (this) {
            Deque<Pending> waiting = queueOf(function).waiting;
            while (claimed == null && !waiting.isEmpty()) {
                Pending pending = waiting.removeFirst();
                // The group's new leader may already have delivered later changes of the same items.
                if (pending.invocation().isWanted().getAsBoolean()) {
                    claimed = start(pending, !waiting.isEmpty());
                } else {
                    obsolete.add(pending);
                }
            }
        }
        obsolete.forEach(pending -> pending.outcome().complete(NOT_WANTED));
        return claimed;
    }

    private Claimed start(Pending pending, boolean hasMore) {
        Invocation invocation = pending.invocation();
        String id = RequestIds.issue(link.self(), random);
        running.put(id, new Running(pending, nowMillis.getAsLong() + invocation.timeoutMillis() + TRANSIT_MILLIS));
        return new Claimed(id, invocation.functionArn(), invocation.timeoutMillis(), invocation.event(), hasMore);
    }

    /** Ends an invocation. Ignores the result if the invocation has already ended or timed out. */
    void onResult(Result result) {
        Running ended;
        synchronized (this) {
            ended = running.remove(result.requestId());
        }
        if (ended == null) {
            return;
        }
        Pending pending = ended.pending();
        SendOutcome outcome = switch (result.kind()) {
            case RETURNED -> pending.invocation().outcomeOf().apply(result.body());
            case THREW -> LambdaResponse.ERROR;
            case EXITED -> EXITED;
            case NOT_STARTED -> null;
        };
        if (outcome == null) {
            enqueue(pending, true);
        } else {
            pending.outcome().complete(outcome);
        }
    }

    /** Ends the invocations that have timed out, and the waiting ones that are obsolete or have no instance. */
    void expire() {
        Map<Pending, SendOutcome> ended = new LinkedHashMap<>();
        synchronized (this) {
            long now = nowMillis.getAsLong();
            for (Running each : running.values()) {
                if (now >= each.expiresAtMillis()) {
                    ended.put(each.pending(), timedOut(each.pending().invocation()));
                }
            }
            running.values().removeIf(each -> ended.containsKey(each.pending()));
            queues.values().forEach(queue -> expire(queue, now, ended));
            queues.values().removeIf(queue -> queue.waiting.isEmpty() && queue.members.isEmpty());
        }
        ended.forEach((pending, outcome) -> pending.outcome().complete(outcome));
    }

    private static void expire(Queue queue, long now, Map<Pending, SendOutcome> ended) {
        queue.members.values().removeIf(seenAt -> now - seenAt >= PRESENCE_VALID_MILLIS);
        for (Pending pending : queue.waiting) {
            if (!pending.invocation().isWanted().getAsBoolean()) {
                ended.put(pending, NOT_WANTED);
            } else if (queue.members.isEmpty() && now - pending.queuedAtMillis() >= NO_INSTANCE_MILLIS) {
                ended.put(pending, noInstance(pending.invocation()));
            }
        }
        queue.waiting.removeIf(ended::containsKey);
    }

    private static SendOutcome timedOut(Invocation invocation) {
        return new FunctionError("the function timed out after " + invocation.timeoutMillis() / 1_000 + " s");
    }

    private static SendOutcome noInstance(Invocation invocation) {
        return new Waiting("no instance of the function is connected, or all are stuck past their timeout; start or"
                + " restart one with the environment from the Secret "
                + FunctionTokens.secretOf(invocation.function()));
    }
}
