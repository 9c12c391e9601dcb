package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claim;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Presence;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Wake;
import dev.tepui.storage.task.Stages;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Finds batches for the function instances that are connected to this member. It reports their presence to all members,
 * and claims a batch from each member that wakes it, in round-robin order. A batch is claimed only for an idle
 * instance, so it never waits here while an instance elsewhere is idle. Thread-safe; it sends messages and calls
 * instances outside its lock.
 */
final class FunctionInstances {
    /** The interval of {@link Presence} messages, which are the only traffic while no batch is waiting. */
    static final long PRESENCE_MILLIS = 2_000;

    /** An instance that waits for its next event. */
    interface Instance {
        /** Passes the event to the handler, or reports it as not started. Must not block. */
        void start(Claimed invocation);
    }

    private static final class Function {
        /** The most recently active instance is last, and is used first because it is the most likely to be alive. */
        private final Deque<Instance> idle = new ArrayDeque<>();

        /** The deadlines of the invocations in progress, by request ID. */
        private final Map<String, Long> busy = new HashMap<>();

        /** The members that probably have a batch. A member is absent while its batch is being claimed. */
        private final SequencedSet<String> ready = new LinkedHashSet<>();

        private int claimsInFlight;
    }

    private final MemberLink link;
    private final LongSupplier nowMillis;
    private final Map<String, Function> functions = new HashMap<>();

    /** {@code nowMillis} is monotonic. */
    FunctionInstances(MemberLink link, LongSupplier nowMillis) {
        this.link = link;
        this.nowMillis = nowMillis;
    }

    /** Adds an instance, which is started at most once. */
    void addIdle(String function, Instance instance) {
        boolean isFirst;
        synchronized (this) {
            isFirst = !functions.containsKey(function);
            functions.computeIfAbsent(function, unused -> new Function()).idle.addLast(instance);
        }
        if (isFirst) {
            announce(List.of(function));
        }
        claimForIdle(function);
    }

    /** Removes an instance. It may still be started if that was already in progress. */
    synchronized void removeIdle(String function, Instance instance) {
        Function state = functions.get(function);
        if (state != null) {
            state.idle.remove(instance);
        }
    }

    /** Stops counting an invocation as evidence that the function has an instance here. */
    synchronized void removeBusy(String requestId) {
        functions.values().forEach(state -> state.busy.remove(requestId));
    }

    /** Records that a member has a batch, and claims it if an instance is idle. */
    void onWake(Wake wake) {
        synchronized (this) {
            Function state = functions.get(wake.function());
            if (state == null) {
                return;
            }
            state.ready.add(wake.sender());
        }
        claimForIdle(wake.function());
    }

    private void claimForIdle(String function) {
        for (String next = reserveClaim(function); next != null; next = reserveClaim(function)) {
            String member = next;
            // After a failure, the member wakes this one again. If it had started the batch, the batch times out.
            link.send(member, new Claim(function))
                    .thenApply(response -> response.length == 0 ? null : Claimed.decode(response))
                    .whenComplete((claimed, failure) -> onClaimed(function, member, claimed));
        }
    }

    /** Returns the member from which to claim a batch, or null if there is no such member or no idle instance. */
    private synchronized String reserveClaim(String function) {
        Function state = functions.get(function);
        if (state == null || state.ready.isEmpty() || state.claimsInFlight >= state.idle.size()) {
            return null;
        }
        state.claimsInFlight++;
        return state.ready.removeFirst();
    }

    private void onClaimed(String function, String member, Claimed claimedOrNull) {
        Instance instance = null;
        synchronized (this) {
            Function state = functions.get(function);
            state.claimsInFlight--;
            if (claimedOrNull != null) {
                if (claimedOrNull.hasMore()) {
                    state.ready.add(member);
                }
                instance = state.idle.pollLast();
            }
            if (instance != null) {
                state.busy.put(claimedOrNull.requestId(), nowMillis.getAsLong() + claimedOrNull.timeoutMillis());
            }
        }
        if (instance != null) {
            instance.start(claimedOrNull);
        } else if (claimedOrNull != null) {
            report(new Result(claimedOrNull.requestId(), Result.Kind.NOT_STARTED));
        }
        claimForIdle(function);
    }

    /**
     * Sends a result to the member that waits for it. The invocation may have been started by any member. If the stage
     * fails, the result is lost and the batch is delivered again.
     */
    CompletionStage<Void> report(Result result) {
        removeBusy(result.requestId());
        return Stages.all(link.members().stream()
                .filter(member -> RequestIds.mayBeFrom(member, result.requestId()))
                .map(member -> link.send(member, result)));
    }

    /** Reports the functions that still have instances here. Call it every {@link #PRESENCE_MILLIS}. */
    void announcePresence() {
        List<String> present;
        synchronized (this) {
            long now = nowMillis.getAsLong();
            functions.values().forEach(state -> state.busy.values().removeIf(deadline -> now >= deadline));
            functions
                    .values()
                    .removeIf(state -> state.idle.isEmpty() && state.busy.isEmpty() && state.claimsInFlight == 0);
            present = List.copyOf(functions.keySet());
        }
        if (!present.isEmpty()) {
            announce(present);
        }
    }

    /** A member that is unreachable receives the next announcement. */
    private void announce(List<String> present) {
        link.members().forEach(member -> link.send(member, new Presence(link.self(), present)));
    }
}
