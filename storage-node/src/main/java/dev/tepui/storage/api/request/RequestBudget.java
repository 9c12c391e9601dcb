package dev.tepui.storage.api.request;

import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The server-wide memory budget for large requests. Each is charged from the first bytes of its body until its response
 * is sent. Without it, a few dozen clients could fill the heap, each within the request size limit. Thread-safe.
 */
public final class RequestBudget {
    private final long maxBytes;
    private final AtomicLong takenBytes = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();

    /**
     * The one request that may overdraw the budget, or null. Requests reserve their memory gradually, so without it
     * they could use up the budget together and all be throttled.
     */
    private final AtomicReference<Object> priority = new AtomicReference<>();

    public RequestBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    long maxBytes() {
        return maxBytes;
    }

    /** The limit for responses, and for the request that has priority. */
    long overdrawnMaxBytes() {
        return 2 * maxBytes;
    }

    /**
     * Reserves memory, or throws a throttling error and reserves nothing.
     *
     * @param heldBytes the bytes that the same request has already reserved
     * @param limitBytes the maximum that all requests may hold afterwards, unless this one has priority
     */
    void take(Object request, long bytes, long heldBytes, long limitBytes) {
        if (heldBytes + bytes > limitBytes) {
            throw reject("The request needs more than the " + (limitBytes >> 20) + " MiB of memory that this member"
                    + " has for large requests. Split it, or give the members more memory");
        }
        long total = takenBytes.addAndGet(bytes);
        if (total > limitBytes && (total > overdrawnMaxBytes() || !claimPriority(request))) {
            takenBytes.addAndGet(-bytes);
            throw reject("Too many concurrent large requests");
        }
    }

    /** Only a request that needs the priority claims it, so that one whose client has stalled earlier does not. */
    private boolean claimPriority(Object request) {
        return priority.get() == request || priority.compareAndSet(null, request);
    }

    private ApiError reject(String message) {
        rejected.incrementAndGet();
        return ApiError.throttling(message);
    }

    /** Reserves memory even if that exceeds the budget. */
    public void takeInAnyCase(long bytes) {
        takenBytes.addAndGet(bytes);
    }

    /** Releases all memory of a request. */
    void release(Object request, long bytes) {
        takenBytes.addAndGet(-bytes);
        if (priority.get() == request) {
            priority.set(null);
        }
    }

    /** The number of rejected reservations. */
    public long rejected() {
        return rejected.get();
    }

    /** The bytes that are currently reserved. */
    public long takenBytes() {
        return takenBytes.get();
    }
}
