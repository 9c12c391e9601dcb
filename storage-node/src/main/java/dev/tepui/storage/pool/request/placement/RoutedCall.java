package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletableFuture;

/**
 * The retry loop of one routed request. It makes one attempt at a time until it has a response, the deadline passes or
 * the attempts are exhausted. Attempts and the deadline are coordinated in synchronized methods; the result completes
 * outside the lock.
 */
abstract class RoutedCall<T> {
    /** Names this member in the reason of a failure. */
    static final String THIS_MEMBER = "this member";

    final Router router;
    final long deadlineMillis;
    final Timeline time;

    /** The target group, which changes when the item has moved. Attempts are sequential. */
    volatile int group;

    private final CompletableFuture<T> result = new CompletableFuture<>();
    private int attempts;
    private int redirects;

    /** Attempts are sequential, so one thread at a time uses this field. */
    private volatile String lastAsked;

    /** True from the start of an attempt until its outcome is known. */
    private boolean inFlight;

    /** An attempt may have reached the log. Stays true until a group confirms that no attempt will ever be applied. */
    private boolean uncertain;

    /** Aborted. No further attempt starts, so that the reported outcome stays true. */
    private boolean closed;

    RoutedCall(Router router, int group, Timeline time) {
        this(router, group, router.deadlineMillis(), time);
    }

    RoutedCall(Router router, int group, long deadlineMillis, Timeline time) {
        this.time = time;
        this.router = router;
        this.group = group;
        this.deadlineMillis = deadlineMillis;
    }

    CompletableFuture<T> result() {
        return result;
    }

    /** Returns the bytes that this call holds in memory, for the in-flight limit. */
    long bytes() {
        return 0;
    }

    /** Makes one attempt, which must end by calling exactly one of the methods below. */
    abstract void attempt(int number);

    /** Returns the exception for an aborted call. {@code uncertain} means that an attempt may still take effect. */
    abstract RuntimeException aborted(boolean uncertain, String reason);

    /** Returns the node to try next, avoiding the last one if possible; null if no other member holds the group. */
    final String nextTarget(int number) {
        lastAsked = router.leaderOf(group, number, lastAsked);
        return lastAsked;
    }

    /** Parses a member's response, and records its times. Throws IllegalArgumentException. */
    final Frame.Response parse(String member, byte[] bytes) {
        Frame.Response response = Frame.parseResponse(bytes);
        response.addTimesTo(time, member);
        return response;
    }

    /** Starts the next attempt, unless the call has ended. */
    final void run() {
        int number;
        synchronized (this) {
            if (closed || result.isDone()) {
                return;
            }
            number = attempts;
            if (number < router.limits().attemptsMax()) {
                attempts++;
                inFlight = true;
            }
        }
        if (number >= router.limits().attemptsMax()) {
            abort("no response after " + number + " attempts");
            return;
        }
        time.enter(Phase.FORWARDING);
        try {
            if (number > 0) {
                time.recordLeaderAge(router.leaderAgeNanos(group));
            }
            attempt(number);
        } catch (RuntimeException unexpected) {
            // A port threw although its contract forbids it, so its earlier effects are unknown.
            uncertain();
            fail(true, "attempt failed: " + FailureText.of(unexpected));
        }
    }

    /** Retries after an attempt that had no effect; {@code immediately} if a better target is known. */
    final void retry(boolean immediately, String reason) {
        boolean now;
        synchronized (this) {
            inFlight = false;
            // Circular redirects must not spin.
            now = immediately && ++redirects <= 3;
        }
        next(now, reason);
    }

    /**
     * Like {@link #retry}, unless the member was overloaded. A retry would then add to its load, so the call fails, if
     * it is certain that no attempt has had an effect.
     */
    final void retryUnlessOverloaded(boolean immediately, String member, Throwable failure) {
        if (Stages.unwrap(failure) instanceof Groups.OverloadedException overloaded && !isUncertain()) {
            result.completeExceptionally(overloaded);
        } else {
            retry(immediately, member + ": " + FailureText.of(failure));
        }
    }

    /** Retries after an attempt that may have reached the log. Later attempts must be recognisable as its retries. */
    final void retryUncertain(String reason) {
        uncertain();
        next(false, reason);
    }

    /** Redirects to the item's new owner. The old group no longer has the item and will apply no attempt. */
    final void redirectTo(int owner) {
        synchronized (this) {
            uncertain = false;
            group = owner;
        }
        lastAsked = null;
        retry(true, "moved to group " + owner);
    }

    final synchronized boolean isUncertain() {
        return uncertain;
    }

    final void complete(T value) {
        result.complete(value);
    }

    final void fail(boolean outcomeUnknown, String reason) {
        RuntimeException exception = aborted(outcomeUnknown, Replica.nameOf(group) + ": " + reason);
        router.logFailure(group, exception);
        result.completeExceptionally(exception);
    }

    /** Ends the call when its deadline has passed. */
    final void expire(long now) {
        if (now >= deadlineMillis) {
            abort("no response within " + router.limits().deadlineMillis() + " ms");
        }
    }

    /** Ends the call because this member is stopping. */
    final void stop() {
        abort("this member is stopping");
    }

    private synchronized void uncertain() {
        uncertain = true;
        inFlight = false;
    }

    private void next(boolean immediately, String reason) {
        if (immediately) {
            run();
            return;
        }
        time.enter(Phase.FORWARDING);
        long pause;
        synchronized (this) {
            pause = router.backoffMillis(attempts);
        }
        if (router.scheduler().nowMillis() + pause >= deadlineMillis) {
            abort(reason);
        } else {
            router.scheduler().schedule(this::run, pause);
        }
    }

    private void abort(String reason) {
        boolean outcomeUnknown;
        synchronized (this) {
            if (closed || result.isDone()) {
                return;
            }
            closed = true;
            outcomeUnknown = uncertain || inFlight;
        }
        fail(outcomeUnknown, reason);
    }
}
