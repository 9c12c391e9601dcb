package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/** A RocksDB snapshot. Until it is closed, it pins the files and memtables that existed when it was created. */
final class RocksSnapshot implements Store.Snapshot, OpenObjects.Releasable {
    private final RocksDB database;
    private final OpenObjects open;
    private final NativeHandles handles = new NativeHandles();
    private final Snapshot snapshot;
    private final RocksView view;
    private volatile boolean closed;

    /** Called inside the gate. */
    RocksSnapshot(RocksView.Source source, OpenObjects open) {
        this.database = source.database();
        this.open = open;
        this.snapshot = handles.own(database.getSnapshot());
        ReadOptions reads = handles.own(new ReadOptions()).setSnapshot(snapshot);
        this.view = new RocksView(source, open, reads, snapshot);
        open.add(this);
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        checkOpen();
        return view.get(family, key);
    }

    @Override
    public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        checkOpen();
        return view.scan(family, from, to, ascending);
    }

    @Override
    public Cursor scanOnce(Family family, byte[] from, byte[] to) {
        checkOpen();
        return view.scanOnce(family, from, to);
    }

    /** The sequence number of the last write that it sees. */
    long sequence() {
        checkOpen();
        return snapshot.getSequenceNumber();
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
    }

    @Override
    public void close() {
        open.close(this);
    }

    @Override
    public void release() {
        closed = true;
        database.releaseSnapshot(snapshot);
        handles.close();
    }
}
