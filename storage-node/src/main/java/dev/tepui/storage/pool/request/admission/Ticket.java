package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.model.identity.Account;
import java.util.concurrent.CompletableFuture;

/** One request at one {@link Gate}, from its arrival until it is rejected or released. */
public final class Ticket {
    private static final int HEAP_MIN_BYTES = 16 << 10;

    /** Larger requests are charged to the API's memory budget. */
    private static final int HEAP_MAX_BYTES = 64 << 10;

    /** A request is held as text, as parsed values and as a command. */
    private static final int HEAP_FACTOR = 3;

    final Gate gate;
    final Demand demand;
    final Account account;
    final long arrivedNanos;
    final CompletableFuture<Ticket> decided = new CompletableFuture<>();

    // Written under the lock of the admission, before the decision is published.
    long cost;
    long deadlineNanos;
    long admittedNanos;
    long interval;
    boolean isPaced;
    boolean isLight;
    boolean overtakes;
    Rejection rejection;

    /** The bytes that the request has read; negative unless it has succeeded. */
    volatile long servedBytes = -1;

    private final Admission admission;

    Ticket(Admission admission, Gate gate, Demand demand, Account account, long arrivedNanos) {
        this.admission = admission;
        this.gate = gate;
        this.demand = demand;
        this.account = account;
        this.arrivedNanos = arrivedNanos;
    }

    /** Returns null if the request was admitted. */
    public Rejection rejection() {
        return rejection;
    }

    /** The estimated cost that the table was charged. */
    public long cost() {
        return cost;
    }

    /** Whether the table uses much less of the member than another one, so that its latency is protected. */
    public boolean isLight() {
        return isLight;
    }

    /** Records that the request has succeeded. Only then does it inform about latency and cost. */
    public void recordSuccess(long readBytes) {
        servedBytes = readBytes;
    }

    /** Ends an admitted request, and admits others on the calling thread. Call this or {@link #abandon} once. */
    public void release() {
        admission.release(this, false);
    }

    /** Ends an admitted request without executing it, because its client did not wait. */
    public void abandon() {
        admission.release(this, true);
    }

    int heapBytes() {
        return Math.clamp((long) HEAP_FACTOR * demand.bytes(), HEAP_MIN_BYTES, HEAP_MAX_BYTES);
    }
}
