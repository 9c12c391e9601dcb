package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.comparison.RangeDigest;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ComparedReplicaTest {
    private static final Shard SHARD = new Shard(0, 0, 999);

    private final Store store = new MemoryStore();
    private final Machines replica = new Machines(new GroupStateMachine(SHARD, store));

    /** Members of different releases compare their digests. */
    @Test
    void shouldKeepTheDigestOfARecord() {
        put(Family.ITEMS, itemKey(7));

        assertThat(digest(hold(replica)).hash())
                .hasToString("0c45c97f44de97a79f0f4e91e9007ea016b0160fbf2b89093f5e68b10123c714");
    }

    @Test
    void shouldCoverEveryFamilyButRequestOutcomesAndLocalMetadata() {
        for (Family family : Family.values()) {
            RangeDigest before = digest(hold(replica));

            put(family, family == Family.ITEMS ? itemKey(7) : StoreLayout.statistics(0, 1));

            assertThat(digest(hold(replica)).equals(before))
                    .as(family.diskName())
                    .isEqualTo(family == Family.REQUESTS || family == Family.META);
        }
    }

    @Test
    void shouldIgnoreOtherGroupsAndTheCopyForASplit() {
        replica.apply(Machines.put(Machines.key(1, 700, 1), Machines.item(1)));
        RangeDigest before = digest(hold(replica));

        put(Family.ITEMS, itemKey(1_000));
        put(Family.STATISTICS, StoreLayout.statistics(1, 1));
        replica.apply(new Command.PrepareSplit(2, 500));

        assertThat(digest(hold(replica))).isEqualTo(before);
    }

    @Test
    void shouldSeeExactlyTheEarlierEntriesOfItsBatch() {
        List<Command> commands = List.of(
                Machines.put(Machines.key(1, 7, 1), Machines.item(1)),
                new Command.HoldSnapshot(),
                Machines.put(Machines.key(1, 8, 1), Machines.item(1)));

        replica.applyAtOnce(commands);

        assertThat(digest(replica.machine.comparison().snapshot().orElseThrow())
                        .records()
                        .keySet())
                .filteredOn(key -> key.family().equals("items"))
                .containsExactly(new StateKey("items", new Bytes(itemKey(7))));
    }

    @Test
    void shouldVisitEachRecordOnceInBoundedRanges() {
        for (int number = 0; number < 2_500; number++) {
            put(Family.ITEMS, StoreLayout.item(1 + number / 1_000, number % 1_000, new Bytes(new byte[] {1})));
            put(Family.EXPIRY, StoreLayout.expiriesFrom(0, 1, number));
        }
        HeldSnapshot snapshot = hold(replica);
        List<StateKey> keys = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();

        StateKey from = StateKey.START;
        while (from.isBefore(StateKey.END)) {
            assertThat(snapshot.shareBefore(from).orElseThrow())
                    .isBetween(keys.size() / 5_000.0, keys.size() / 3_000.0);
            RangeDigest digest = snapshot.digest(from, true, bytes -> {}).orElseThrow();
            keys.addAll(digest.records().keySet());
            sizes.add(digest.records().size());
            from = digest.end();
        }

        assertThat(sizes).containsExactly(1_983, 1_962, 1_055);
        assertThat(Set.copyOf(keys)).hasSize(5_000);
    }

    @Test
    void shouldHaveEqualDigestsWithAnyEncryptionKey(@TempDir Path root) {
        Set<RangeDigest> digests = new HashSet<>();
        List<KeyRing> rings = Arrays.asList(null, KeyRing.ofThisProcess(), KeyRing.ofThisProcess());

        for (KeyRing ring : rings) {
            try (Store rocks = RocksStore.open(
                    root.resolve("store" + rings.indexOf(ring)), new StoreLimits(8 << 20, 2 << 20, 0), ring)) {
                Machines member = new Machines(new GroupStateMachine(SHARD, rocks));
                member.apply(Machines.put(Machines.key(1, 7, 1), Machines.item(1)));
                digests.add(digest(hold(member)));
            }
        }

        assertThat(digests).singleElement().matches(digest -> digest.records().size() == 2);
    }

    @Test
    void shouldKeepTheStateAcrossARestartAndASplit() {
        ComparisonState state = ComparisonState.NONE.withNewPass(5, List.of("a", "b", "c"));

        replica.apply(new Command.RecordComparison(state));
        replica.apply(new Command.SplitGroup(1, 500, List.of("a", "b", "c")));

        assertThat(List.of(
                        replica.machine,
                        new GroupStateMachine(SHARD, store),
                        new GroupStateMachine(new Shard(1, 0, -1), store)))
                .extracting(machine -> machine.comparison().state())
                .containsOnly(state);
    }

    @Test
    void shouldReleaseTheSnapshotWhenItIsNoLongerNeeded(@TempDir Path copy) {
        List<Consumer<HeldSnapshot>> events = List.of(
                snapshot -> hold(replica),
                snapshot -> replica.apply(new Command.RecordComparison(ComparisonState.NONE)),
                snapshot -> {
                    WholeExport.write(replica.machine, copy);
                    replica.machine.importFrom(copy);
                },
                snapshot -> {
                    snapshot.releaseIfIdle();
                    snapshot.releaseIfIdle();
                });

        for (Consumer<HeldSnapshot> event : events) {
            HeldSnapshot snapshot = hold(replica);
            snapshot.releaseIfIdle();
            assertThat(snapshot.shareBefore(StateKey.START)).isPresent();

            event.accept(snapshot);

            assertThat(snapshot.shareBefore(StateKey.START)).isEmpty();
        }
    }

    @Test
    void shouldReturnNoDigestOfAReplicaThatIsDiscardedMeanwhile() {
        put(Family.ITEMS, itemKey(7));

        assertThat(hold(replica)
                        .digest(
                                StateKey.START,
                                false,
                                bytes -> replica.machine.comparison().discardSnapshot()))
                .isEmpty();
    }

    private static HeldSnapshot hold(Machines member) {
        member.apply(new Command.HoldSnapshot());
        return member.machine.comparison().snapshot().orElseThrow();
    }

    private static RangeDigest digest(HeldSnapshot snapshot) {
        return snapshot.digest(StateKey.START, true, bytes -> {}).orElseThrow();
    }

    private static byte[] itemKey(int hash) {
        return StoreLayout.item(1, hash, new Bytes(new byte[] {1}));
    }

    private void put(Family family, byte[] key) {
        WriteBatch batch = new WriteBatch();
        batch.put(family, key, new byte[] {9, 8});
        store.write(batch);
    }
}
