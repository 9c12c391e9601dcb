package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ComparisonCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import java.util.Optional;

/**
 * One replica's part in the comparison of its group: the replicated {@link ComparisonState}, and at most one
 * {@link HeldSnapshot}. The public methods are thread-safe and do not block.
 */
public final class ComparedReplica {
    private final Store store;
    private final Bytes key;
    private volatile ComparisonState state = ComparisonState.NONE;
    private HeldSnapshot snapshot;

    ComparedReplica(Store store, int group) {
        this.store = store;
        key = new Bytes(StoreLayout.comparison(group));
    }

    static void save(WriteBatch writes, int group, ComparisonState state) {
        writes.put(
                Family.CATALOGUE,
                StoreLayout.comparison(group),
                ComparisonCodec.putState(new BinaryWriter(256), state).toByteArray());
    }

    void load() {
        load(store.get(Family.CATALOGUE, key.array()));
    }

    private void load(byte[] value) {
        state = value == null ? ComparisonState.NONE : ComparisonCodec.getState(new BinaryReader(value));
    }

    /** Follows a batch that has written these keys of the catalogue's column family. */
    void written(Overlay writes) {
        if (writes.keys(Family.CATALOGUE).contains(key)) {
            load(writes.get(Family.CATALOGUE, key.array()));
            snapshot().ifPresent(HeldSnapshot::release);
        }
    }

    /** The store must hold the effects of exactly the entries before {@code index}. */
    void holdSnapshot(long index, Shard shard) {
        replaceSnapshot(new HeldSnapshot(store, shard, index));
    }

    /** Call before the replica's data is replaced or removed. */
    public void discardSnapshot() {
        replaceSnapshot(null);
    }

    private synchronized void replaceSnapshot(HeldSnapshot nextOrNull) {
        if (snapshot != null) {
            snapshot.release();
        }
        snapshot = nextOrNull;
    }

    /** The latest snapshot, which may have been released. */
    public synchronized Optional<HeldSnapshot> snapshot() {
        return Optional.ofNullable(snapshot);
    }

    public ComparisonState state() {
        return state;
    }
}
