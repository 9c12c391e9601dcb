package dev.tepui.storage.api.request;

import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Tracks one request's share of the {@link RequestBudget}: its body, the objects parsed from it, the items read for it
 * and its response. The first bytes are free, so a typical request neither waits for large ones nor pays for the
 * accounting. Thread-safe, because reads complete on other threads than the one that sends the response.
 */
public final class RequestMemory implements ReadMemoryAllowance {
    /** The bytes that each request may use without being charged. Ten times the typical request. */
    public static final long FREE_BYTES = 64 * 1024;

    private final RequestBudget budget;
    private final ParsedMemory parsed = new ParsedMemory(this::take);

    /** Not guarded by the lock, because another request refunds it while it holds its own lock. */
    private final AtomicLong chargedBytes = new AtomicLong();

    private long usedBytes;
    private boolean released;

    public RequestMemory(RequestBudget budget) {
        this.budget = budget;
    }

    /** The account for the parsers of this request. */
    public ParsedMemory parsed() {
        return parsed;
    }

    @Override
    public void take(long bytes) {
        take(bytes, budget.maxBytes());
    }

    /**
     * Raises what the request holds to the size of its response buffer, and throws as {@link #take}. A response that is
     * about as large as the items read for it costs nothing more. A larger one may overdraw the budget by the budget's
     * own size, because sending responses frees memory.
     *
     * @return the bytes that were taken
     */
    public synchronized long takeForResponse(long bufferBytes) {
        long more = Math.max(0, bufferBytes - usedBytes);
        take(more, budget.overdrawnMaxBytes());
        return more;
    }

    private synchronized void take(long bytes, long limitBytes) {
        if (released) {
            throw ApiError.throttling("The request has already ended");
        }
        long counted = countedOf(bytes);
        if (counted > 0) {
            budget.take(this, counted, beyondFree(usedBytes), limitBytes);
            chargedBytes.addAndGet(counted);
        }
        usedBytes += bytes;
    }

    /** Reserves memory for a response, which must not be rejected because its operation may have been applied. */
    public synchronized void takeInAnyCase(long bytes) {
        if (!released) {
            long counted = countedOf(bytes);
            if (counted > 0) {
                budget.takeInAnyCase(counted);
                chargedBytes.addAndGet(counted);
            }
            usedBytes += bytes;
        }
    }

    private long countedOf(long more) {
        return beyondFree(usedBytes + more) - beyondFree(usedBytes);
    }

    private static long beyondFree(long bytes) {
        return Math.max(0, bytes - FREE_BYTES);
    }

    /** Releases the memory when the request ends. Later reservations fail. Idempotent. */
    public synchronized void release() {
        released = true;
        refund();
    }

    /**
     * Offers the memory to other requests, because the client has stopped sending the body or reading the response.
     *
     * @param abortIfStalled called on any thread when a request needs the memory; returns false if the client has
     *     resumed, and otherwise closes its connection without blocking
     */
    public synchronized void markStalled(BooleanSupplier abortIfStalled) {
        if (chargedBytes.get() > 0) {
            budget.addStalled(this, abortIfStalled);
        }
    }

    /** Returns to the budget what has been charged so far. */
    void refund() {
        long bytes = chargedBytes.getAndSet(0);
        if (bytes > 0) {
            budget.release(this, bytes);
        }
    }
}
