package dev.tepui.storage.group.consensus.raft.replica;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures how long entries wait only for other members: they are on this member's disk, and it has nothing to apply.
 * Thread-safe.
 */
final class QuorumWaits {
    /** A replica that does not apply must not accumulate records. */
    private static final int APPENDS_MAX = 4_096;

    private record Append(long lastIndex, long idleNanos) {}

    private final Deque<Append> appends = new ArrayDeque<>();
    private long applyingNanos;
    private long batchStartNanos;
    private boolean isApplying;

    /** Records that the log is durable up to an index. */
    synchronized void recordAppend(long lastIndex, long nowNanos) {
        while (!appends.isEmpty() && (appends.getLast().lastIndex() >= lastIndex || appends.size() >= APPENDS_MAX)) {
            appends.removeLast();
        }
        appends.add(new Append(lastIndex, (isApplying ? batchStartNanos : nowNanos) - applyingNanos));
    }

    synchronized void beginBatch(long nowNanos) {
        isApplying = true;
        batchStartNanos = nowNanos;
    }

    synchronized void endBatch(long lastIndex, long nowNanos) {
        isApplying = false;
        applyingNanos += nowNanos - batchStartNanos;
        removeBefore(lastIndex + 1);
    }

    /** The wait of an entry of the current batch; 0 if the others were faster. Call it in the order of the log. */
    synchronized long nanosOf(long index) {
        removeBefore(index);
        return appends.isEmpty()
                ? 0
                : Math.max(
                        0, batchStartNanos - applyingNanos - appends.getFirst().idleNanos());
    }

    private void removeBefore(long index) {
        while (!appends.isEmpty() && appends.getFirst().lastIndex() < index) {
            appends.removeFirst();
        }
    }

    /** The total duration of the finished batches. */
    synchronized long applyingNanos() {
        return applyingNanos;
    }
}
