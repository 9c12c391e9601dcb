package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.StateMachine.Position;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.StoredGroup;
import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Removes one of two groups that have 8 MiB each, in files of 1 MiB. */
@IntegrationTest
class DiscardedReplicaTest {
    private static final long MIB = 1 << 20;
    private static final int HASHES = 2_048;
    private static final Shard REMOVED = new Shard(0, 0, HASHES - 1);
    private static final Shard KEPT = new Shard(1, HASHES, 2 * HASHES - 1);

    @TempDir
    private Path directory;

    private RocksStore store;
    private StoredGroup group;

    @BeforeEach
    void fill() {
        store = RocksStore.open(directory, new StoreLimits(8 * MIB, 4 * MIB, 0, 16 * MIB, 1));
        group = new StoredGroup(store, REMOVED);
        Random incompressible = new Random(1);
        for (int i = 0; i < 2 * HASHES; i++) {
            byte[] value = new byte[4_096];
            incompressible.nextBytes(value);
            WriteBatch batch = new WriteBatch();
            batch.put(Family.ITEMS, StoreLayout.item(1, i * 1_021 % (2 * HASHES), new Bytes(new byte[] {1})), value);
            batch.put(Family.META, StoreLayout.applied(0), AppliedPosition.encode(new Position(i + 1, 1)));
            store.write(batch);
        }
        store.flush();
        store.compact(new Store.Range(Family.ITEMS, StoreLayout.itemsFrom(1, 0), StoreLayout.itemsFrom(2, 0)));
    }

    @AfterEach
    void checkTheItems() {
        try {
            assertThat(count(store, REMOVED)).isZero();
            assertThat(count(store, KEPT)).isEqualTo(HASHES);
        } finally {
            store.close();
        }
    }

    @Test
    void shouldFreeTheSpaceOfAnAbandonedStateWithoutACompaction() {
        group.abandon();

        new GroupStateMachine(REMOVED, store).remove();

        assertThat(store.diskBytes(Family.ITEMS)).isLessThan(11 * MIB);
    }

    @Test
    void shouldKeepTheItemsThatAnEarlierSnapshotSees() {
        try (Store.Snapshot snapshot = store.snapshot()) {
            group.abandon();

            new GroupStateMachine(REMOVED, store).remove();

            assertThat(count(snapshot, REMOVED)).isEqualTo(HASHES);
        }
    }

    private static int count(ReadView view, Shard shard) {
        int count = 0;
        byte[] from = StoreLayout.itemsFrom(1, shard.firstHash());
        try (Cursor cursor = view.scan(Family.ITEMS, from, StoreLayout.itemsFrom(1, shard.lastHash() + 1), true)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }
}
