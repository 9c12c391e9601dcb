package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import java.util.Objects;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * A bounded RocksDB iterator. Iterators are not pooled: an idle one pins the memtables and files that existed when it
 * was created, outside all memory limits, and creating one is cheap compared with the first seek.
 */
final class RocksCursor implements Cursor, OpenObjects.Releasable {
    /** The bounds and direction of a scan. */
    record Span(byte[] from, byte[] to, boolean ascending) {
        /** Rejects null bounds, which would crash the process in native code. */
        Span {
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
        }
    }

    private final NativeCallGate gate;
    private final OpenObjects owner;
    private final NativeHandles handles = new NativeHandles();
    private final NativeHandles partHandles = new NativeHandles();
    private final ReadOptions options;
    private final RocksView.Source source;
    private final Family family;
    private final boolean ascending;

    /** Null unless the cursor sees the whole latest state. */
    private final TombstoneSkipper skipper;

    /** Null unless the span may have several parts. */
    private final Snapshot ownSnapshot;

    /** Covers the current part of the span. Null after the last part. */
    private RocksIterator iterator;

    private boolean started;
    private boolean closed;

    /** {@code options} is taken over and closed with the cursor. */
    RocksCursor(OpenObjects owner, RocksView.Source source, Family family, ReadOptions options, Span span) {
        this.owner = owner;
        this.gate = owner.gate();
        this.source = source;
        this.family = family;
        this.ascending = span.ascending();
        this.options = handles.own(options);
        boolean isLatest = options.snapshot() == null && options.readTier() == ReadTier.READ_ALL_TIER;
        skipper = isLatest ? new TombstoneSkipper(source, family, span) : null;
        ownSnapshot = isLatest && skipper.hasGaps() ? source.database().getSnapshot() : null;
        if (ownSnapshot != null) {
            options.setSnapshot(ownSnapshot);
        }
        open(isLatest ? skipper.nextPart() : span);
        owner.add(this);
    }

    private void open(Span partOrNull) {
        partHandles.close();
        iterator = null;
        started = false;
        if (partOrNull != null) {
            options.setIterateLowerBound(partHandles.own(new Slice(partOrNull.from())));
            options.setIterateUpperBound(partHandles.own(new Slice(partOrNull.to())));
            iterator = partHandles.own(
                    source.database().newIterator(source.families().get(family), options));
        }
    }

    @Override
    public boolean next() {
        gate.enter();
        try {
            if (closed) {
                throw new IllegalStateException("the cursor is closed");
            }
            while (iterator != null) {
                move();
                if (iterator.isValid()) {
                    return true;
                }
                iterator.status();
                open(skipper == null ? null : skipper.nextPart());
            }
            return false;
        } catch (RocksDBException e) {
            open(null);
            throw source.integrity().ofRead("reading a range", e);
        } finally {
            gate.leave();
        }
    }

    private void move() throws RocksDBException {
        if (!started && ascending) {
            iterator.seekToFirst();
        } else if (!started) {
            iterator.seekToLast();
        } else if (ascending) {
            iterator.next();
        } else {
            iterator.prev();
        }
        started = true;
        if (skipper != null) {
            skipper.learn(iterator);
        }
    }

    @Override
    public byte[] key() {
        enterValid();
        try {
            return iterator.key();
        } finally {
            gate.leave();
        }
    }

    @Override
    public byte[] value() {
        enterValid();
        try {
            byte[] value = iterator.value();
            return DataKey.isSealed(value) ? source.open(family, iterator.key(), value) : value;
        } finally {
            gate.leave();
        }
    }

    private void enterValid() {
        gate.enter();
        if (closed || !started) {
            gate.leave();
            throw new IllegalStateException("the cursor is not on an entry");
        }
    }

    @Override
    public void close() {
        owner.close(this);
    }

    @Override
    public void release() {
        closed = true;
        partHandles.close();
        handles.close();
        if (ownSnapshot != null) {
            source.database().releaseSnapshot(ownSnapshot);
        }
    }
}
