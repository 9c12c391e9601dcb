package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Applies the source's stream to the target, and issues the sequences that order all writes of a runner.
 *
 * <p>A change takes its sequence when it is applied, and a read of the source takes one before it starts. A read
 * therefore wins only over changes that it already reflects. A change can win over a newer read, but then the later
 * changes of that item still follow. Thread-safe; one thread applies.
 */
final class StreamApplier {
    /** Record times are rounded and come from another clock, so they show progress only with this margin. */
    private static final long RECORD_TIME_MARGIN_MILLIS = 2_000;

    private final TargetItems target;
    private final ItemKeys keys;
    private final AtomicLong sequence = new AtomicLong();
    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
    private final Lock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private long appliedMillis;

    /** Finds out which of some items the stream leaves unchanged. */
    final class Watch implements AutoCloseable {
        private final Set<Bytes> unchanged = ConcurrentHashMap.newKeySet();

        boolean isUnchanged(Bytes position) {
            return unchanged.contains(position);
        }

        @Override
        public void close() {
            watches.remove(this);
        }
    }

    StreamApplier(TargetItems target, ItemKeys keys) {
        this.target = target;
        this.keys = keys;
    }

    long nextSequence() {
        return sequence.incrementAndGet();
    }

    /** Applies a batch. After a failure other than {@code STREAM_GAP}, apply the same batch again. */
    void apply(StreamFollower.Batch batch) throws InterruptedException {
        write(batch.changes());
        if (!watches.isEmpty()) {
            for (SourceChange change : batch.changes()) {
                Bytes position = keys.position(change.key());
                watches.forEach(watch -> watch.unchanged.remove(position));
            }
        }
        advance(Math.max(batch.caughtUpMillis(), batch.progressMillis() - RECORD_TIME_MARGIN_MILLIS));
    }

    /**
     * Writes changes in their order. A record cannot be corrected, so an invalid one is a gap. The verification then
     * reads the current item.
     */
    void write(List<SourceChange> changes) throws InterruptedException {
        List<MigrationWrite> writes = changes.stream()
                .map(change -> change.newImage() == null
                        ? MigrationWrite.delete(change.key(), nextSequence())
                        : MigrationWrite.put(change.newImage(), nextSequence()))
                .toList();
        try {
            target.write(writes);
        } catch (MigrationException failure) {
            throw failure.reason().equals(Problems.INVALID_ITEM)
                    ? new SourceException(SourceException.Kind.STREAM_GAP, failure.getMessage())
                    : failure;
        }
    }

    Watch watch(List<Bytes> positions) {
        Watch watch = new Watch();
        watch.unchanged.addAll(positions);
        watches.add(watch);
        return watch;
    }

    /** Waits until the changes before a time have been applied. On a busy shard, this relies on the source's clock. */
    void awaitApplied(long epochMillis) throws InterruptedException {
        lock.lock();
        try {
            while (appliedMillis < epochMillis) {
                advanced.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private void advance(long millis) {
        lock.lock();
        try {
            appliedMillis = Math.max(appliedMillis, millis);
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
