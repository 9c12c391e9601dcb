package dev.tepui.storage.background.runner;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the bytes that a bulk load has in flight, so that the load yields to replication. Heartbeats and client writes
 * share connections and threads with the load's log entries. If those entries queue for longer than the election
 * timeout, groups lose their leaders.
 *
 * <p>The window starts small. It grows by half per round trip while batches commit promptly, and halves per round trip
 * while they do not. It needs no knowledge of the bottleneck, which can be the disk, the network, or encryption in a
 * JVM that has not compiled it yet. Thread-safe.
 */
public final class LoadWindow {
    static final int MIN_BYTES = 32 << 10;
    static final int MAX_BYTES = 2 << 20;

    /** One heartbeat interval, a fifth of the election timeout. */
    static final long TARGET_LATENCY_MILLIS = 200;

    /** The loader reads the next batch while the previous one is replicated. */
    private static final int BATCHES_PER_WINDOW = 2;

    private final Lock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();
    private final int maxBytes;
    private volatile int windowBytes = MIN_BYTES;
    private int inFlightBytes;

    /** Creates the window of a load that writes item by item. */
    public LoadWindow() {
        this(MAX_BYTES);
    }

    public LoadWindow(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The size from which a batch should be sent. */
    public int batchBytes() {
        return windowBytes / BATCHES_PER_WINDOW;
    }

    /** Waits until the window has room. A batch may exceed the room, since one item can be larger than the window. */
    public void acquire(int bytes) throws InterruptedException {
        lock.lock();
        try {
            while (inFlightBytes >= windowBytes) {
                released.await();
            }
            inFlightBytes += bytes;
        } finally {
            lock.unlock();
        }
    }

    /** Ends a batch that took {@code latencyMillis}, including its retries. */
    public void release(int bytes, long latencyMillis) {
        lock.lock();
        try {
            inFlightBytes -= bytes;
            int change = Math.min(bytes, windowBytes) / 2;
            windowBytes = Math.clamp(
                    windowBytes + (latencyMillis <= TARGET_LATENCY_MILLIS ? change : -change), MIN_BYTES, maxBytes);
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
