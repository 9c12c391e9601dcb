package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.comparison.RangeDigest;
import dev.tepui.storage.model.comparison.StateKey;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * A replica's state at one log index, which other threads read while the replica applies later entries. Thread-safe.
 */
public final class HeldSnapshot {
    private final Store store;
    private final Shard shard;
    private final long index;
    private final Store.Snapshot view;

    /** Null before the first read, which keeps the search for the group's tables off the applying thread. */
    private volatile ComparedRanges ranges;

    private int readers;
    private boolean isReleased;
    private boolean isIdle;

    HeldSnapshot(Store store, Shard shard, long index) {
        this.store = store;
        this.shard = shard;
        this.index = index;
        view = store.snapshot();
    }

    public long index() {
        return index;
    }

    /** Whether it has taken part in a comparison, as opposed to a replay of the log. */
    public boolean wasRead() {
        return ranges != null;
    }

    /**
     * Digests the next range. Blocks on the disk. Empty if the snapshot has been released.
     *
     * @param onRecord receives the size of each record, and may block to slow down the work
     */
    public Optional<RangeDigest> digest(StateKey from, boolean withRecords, IntConsumer onRecord) {
        return read(all -> all.digest(from, withRecords, onRecord));
    }

    /** Estimates the share of the data before a key. Blocks on the disk. Empty if the snapshot has been released. */
    public Optional<Double> shareBefore(StateKey key) {
        return read(all -> all.shareBefore(key, store));
    }

    private <T> Optional<T> read(Function<ComparedRanges, T> reader) {
        if (!tryEnter()) {
            return Optional.empty();
        }
        try {
            if (ranges == null) {
                ranges = new ComparedRanges(shard, view);
            }
            T result = reader.apply(ranges);
            // A repair may have deleted files under a snapshot that was released meanwhile.
            return isReleased() ? Optional.empty() : Optional.of(result);
        } finally {
            leave();
        }
    }

    private synchronized boolean isReleased() {
        return isReleased;
    }

    private synchronized boolean tryEnter() {
        if (isReleased) {
            return false;
        }
        readers++;
        return true;
    }

    private synchronized void leave() {
        readers--;
        isIdle = false;
        if (isReleased && readers == 0) {
            view.close();
        }
    }

    /** Closes the store's snapshot as soon as no thread reads it. Idempotent. */
    public synchronized void release() {
        if (!isReleased && readers == 0) {
            view.close();
        }
        isReleased = true;
    }

    /** Releases the snapshot if it has not been read since the previous call. */
    public synchronized void releaseIfIdle() {
        if (isIdle && readers == 0) {
            release();
        }
        isIdle = true;
    }
}
