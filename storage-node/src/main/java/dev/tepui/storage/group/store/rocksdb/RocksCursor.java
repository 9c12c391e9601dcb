package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import java.util.Objects;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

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
    private final RocksIterator iterator;
    private final RocksView.Source source;
    private final Family family;
    private final boolean ascending;
    private boolean started;
    private boolean exhausted;
    private boolean closed;

    /** {@code options} is taken over and closed with the cursor. */
    RocksCursor(OpenObjects owner, RocksView.Source source, Family family, ReadOptions options, Span span) {
        this.owner = owner;
        this.gate = owner.gate();
        this.source = source;
        this.family = family;
        this.ascending = span.ascending();
        handles.own(options);
        options.setIterateLowerBound(handles.own(new Slice(span.from())));
        options.setIterateUpperBound(handles.own(new Slice(span.to())));
        this.iterator =
                handles.own(source.database().newIterator(source.families().get(family), options));
        owner.add(this);
    }

    @Override
    public boolean next() {
        gate.enter();
        try {
            if (closed) {
                throw new IllegalStateException("the cursor is closed");
            }
            if (exhausted) {
                return false;
            }
            move();
            if (iterator.isValid()) {
                return true;
            }
            exhausted = true;
            iterator.status();
            return false;
        } catch (RocksDBException e) {
            throw source.integrity().ofRead("reading a range", e);
        } finally {
            gate.leave();
        }
    }

    private void move() {
        if (!started) {
            started = true;
            if (ascending) {
                iterator.seekToFirst();
            } else {
                iterator.seekToLast();
            }
        } else if (ascending) {
            iterator.next();
        } else {
            iterator.prev();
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
        if (closed || !started || exhausted) {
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
        handles.close();
    }
}
