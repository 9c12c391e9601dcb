package dev.tepui.storage.api.request;

import dev.tepui.storage.wire.error.ApiError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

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
    private final AtomicReference<RequestMemory> priority = new AtomicReference<>();

    /** The requests whose clients have stalled, oldest first, with the actions that abort them. Guarded by itself. */
    private final SequencedMap<RequestMemory, BooleanSupplier> stalled = new LinkedHashMap<>();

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
     * Reserves memory, if necessary at the expense of stalled clients. Otherwise throws a throttling error and reserves
     * nothing.
     *
     * @param heldBytes the bytes that the same request has already reserved
     * @param limitBytes the maximum that all requests may hold afterwards, unless this one has priority
     */
    void take(RequestMemory request, long bytes, long heldBytes, long limitBytes) {
        if (heldBytes + bytes > limitBytes) {
            throw reject("The request needs more than the " + (limitBytes >> 20) + " MiB of memory that this member"
                    + " has for large requests. Split it, or give the members more memory");
        }
        while (!tryTake(request, bytes, limitBytes)) {
            Map.Entry<RequestMemory, BooleanSupplier> oldest = pollStalled();
            if (oldest == null) {
                throw reject("Too many concurrent large requests");
            }
            if (oldest.getValue().getAsBoolean()) {
                oldest.getKey().refund();
            }
        }
    }

    private boolean tryTake(RequestMemory request, long bytes, long limitBytes) {
        long total = takenBytes.addAndGet(bytes);
        if (total > limitBytes && (total > overdrawnMaxBytes() || !claimPriority(request))) {
            takenBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    /** See {@link RequestMemory#markStalled}. */
    void addStalled(RequestMemory request, BooleanSupplier abortIfStalled) {
        synchronized (stalled) {
            stalled.put(request, abortIfStalled);
        }
    }

    private Map.Entry<RequestMemory, BooleanSupplier> pollStalled() {
        synchronized (stalled) {
            return stalled.pollFirstEntry();
        }
    }

    /** Only a request that needs the priority claims it, so that one whose client has stalled earlier does not. */
    private boolean claimPriority(RequestMemory request) {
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
    void release(RequestMemory request, long bytes) {
        takenBytes.addAndGet(-bytes);
        priority.compareAndSet(request, null);
        synchronized (stalled) {
            stalled.remove(request);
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
