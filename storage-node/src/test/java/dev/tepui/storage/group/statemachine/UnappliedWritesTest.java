package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.StateMachine.Arrival;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnappliedWritesTest {
    private static final int TABLE = 7;
    private static final ItemKey ADA = Machines.key(TABLE, 100, 1);
    private static final ItemKey BOB = Machines.key(TABLE, 200, 1);
    private static final byte[] ENGINE = {};

    private final UnappliedWrites writes = new UnappliedWrites();
    private long applied;

    private static byte[] entry(Command command) {
        return CommandCodec.encode(new Request(new UUID(1, 2), 0, 0, null, command));
    }

    private static byte[] put(ItemKey key) {
        return entry(Machines.put(key, new Bytes(new byte[] {1})));
    }

    private void arrive(long term, long after, byte[]... commands) {
        writes.arrived(new Arrival(term, after, Arrays.asList(commands), 0), applied, command -> {});
    }

    private boolean concerns(Read read) {
        return writes.mayConcern(read, applied, 0);
    }

    private boolean concerns(ItemKey key) {
        return concerns(new Read.GetItem(key));
    }

    private static Read range(int table, int fromHash, int toHash) {
        KeyCodec.Range range = KeyCodec.hashes(fromHash, toHash);
        return new Read.GetRange(table, range.from(), range.to(), Read.Direction.FORWARD, 10, 1_000);
    }

    @Test
    void shouldAffectReadsOfAnItemUntilItsWriteIsApplied() {
        assertThat(concerns(ADA)).isFalse();
        arrive(1, 0, put(ADA));

        assertThat(concerns(ADA)).isTrue();
        assertThat(concerns(BOB)).isFalse();
        assertThat(concerns(Machines.key(TABLE + 1, 100, 1))).isFalse();
        assertThat(concerns(range(TABLE, 50, 100))).isTrue();
        assertThat(concerns(range(TABLE, 101, 300))).isFalse();
        assertThat(concerns(new Read.GetRange(TABLE, new Bytes(new byte[0]), null, Read.Direction.FORWARD, 1, 1)))
                .isTrue();
        assertThat(concerns(new Read.GetStatistics(TABLE))).isFalse();

        applied = 1;
        assertThat(concerns(ADA)).isFalse();
    }

    @Test
    void shouldTrackGlobalIndexEntries() {
        Command.EntryChange change = new Command.EntryChange(new Position(1, 0), 100, ADA.key(), null);
        arrive(1, 0, entry(new Command.ChangeIndex(TABLE, 3, new Position(1, 0), List.of(change))));

        assertThat(concerns(range(TABLE, 100, 100))).isTrue();
        assertThat(concerns(range(TABLE, 101, 101))).isFalse();
    }

    @Test
    void shouldTrackWritesFromOtherRegions() {
        RegionalItem version = new RegionalItem(ADA.key(), null, VersionTimestamp.FIRST);
        LocalIndexes indexes = new IndexedTable(TABLE, Long.MAX_VALUE).indexes();
        arrive(1, 0, entry(new Command.ReplicateItems(TABLE, List.of(new Command.ArrivedItem(100, version)), indexes)));

        assertThat(concerns(ADA)).isTrue();
        assertThat(concerns(BOB)).isFalse();
        assertThat(concerns(range(TABLE + 1, 100, 100))).isTrue();
        assertThat(concerns(range(TABLE + 1, 101, 200))).isFalse();
    }

    /** The last entry of a transaction names no items, because they arrived with the first entry. */
    @Test
    void shouldTrackTheWritesOfATransaction() {
        Transaction transaction = new Transaction(new UUID(3, 4), 0, List.of(0, 1), 0, null);
        Command.OfItem write = (Command.OfItem) Machines.put(ADA, new Bytes(new byte[] {1}));
        Command.OfItem check = new Command.CheckItem(new ItemWrite(BOB, null, ItemWrite.Returns.NOTHING, null));
        arrive(1, 0, entry(new Command.PrepareTransaction(transaction, List.of(write, check))));
        assertThat(concerns(ADA)).isFalse();
        applied = 1;
        arrive(1, 1, entry(new Command.FinishTransaction(transaction.id(), true)));

        assertThat(concerns(ADA)).isTrue();
        assertThat(concerns(BOB)).isFalse();

        applied = 2;
        arrive(1, 2, entry(new Command.FinishTransaction(transaction.id(), false)));
        assertThat(concerns(ADA)).isFalse();
        arrive(1, 3, entry(new Command.FinishTransaction(new UUID(5, 6), true)));
        assertThat(concerns(BOB)).isTrue();
    }

    /** Their last entries are not reported here while this replica is the leader. */
    @Test
    void shouldForgetTransactionsWhenThisReplicaLeads() {
        Transaction transaction = new Transaction(new UUID(3, 4), 0, List.of(0, 1), 0, null);
        Command.OfItem write = (Command.OfItem) Machines.put(ADA, new Bytes(new byte[] {1}));
        arrive(1, 0, entry(new Command.PrepareTransaction(transaction, List.of(write))));
        applied = 1;
        writes.lead(2);

        arrive(3, 1, entry(new Command.FinishTransaction(transaction.id(), true)));
        assertThat(concerns(BOB)).isTrue();
    }

    @Test
    void shouldAffectAllReadsWhileEntriesAreUnknown() {
        arrive(1, 5, ENGINE);
        assertThat(concerns(ADA)).isTrue();

        // The last entry is internal to the Raft engine and never reaches the state machine.
        applied = 4;
        assertThat(concerns(ADA)).isTrue();
        writes.settle(6);
        assertThat(concerns(ADA)).isFalse();
    }

    @Test
    void shouldAffectAllReadsWhileAnAcknowledgedWriteIsMissing() {
        arrive(1, 0, put(BOB));
        assertThat(writes.mayConcern(new Read.GetItem(ADA), 0, 1)).isFalse();
        assertThat(writes.mayConcern(new Read.GetItem(ADA), 0, 2)).isTrue();
        assertThat(writes.mayConcern(new Read.GetItem(ADA), 2, 2)).isFalse();

        // A heartbeat from the leader reports that other replicas have more entries.
        writes.arrived(new Arrival(1, 1, List.of(), 2), 1, command -> {});
        assertThat(writes.mayConcern(new Read.GetItem(ADA), 1, 0)).isTrue();
    }

    @Test
    void shouldDropEntriesThatANewLeaderReplaces() {
        arrive(1, 0, put(ADA), put(BOB));
        arrive(2, 1, ENGINE);
        assertThat(concerns(ADA)).isTrue();
        assertThat(concerns(BOB)).isFalse();

        // A late message from the previous leader.
        arrive(1, 1, put(BOB));
        assertThat(concerns(BOB)).isFalse();

        // An entry that arrived after a gap, which is then filled with different entries.
        applied = 2;
        arrive(2, 9, put(BOB));
        arrive(3, 2, put(ADA));
        assertThat(concerns(ADA)).isTrue();
        assertThat(concerns(BOB)).isFalse();
    }

    /**
     * Entries that a former leader sent too late, or after a gap, are in no log, so nothing would replace them here.
     */
    @Test
    void shouldDropStaleEntriesWhenThisReplicaLeads() {
        arrive(1, 0, put(BOB));
        arrive(1, 5, put(ADA));
        applied = 1;
        assertThat(concerns(ADA)).isTrue();

        writes.lead(2);
        assertThat(concerns(ADA)).isFalse();
        assertThat(concerns(BOB)).isFalse();
        arrive(1, 1, put(ADA));
        assertThat(concerns(ADA)).isFalse();

        // Another leader takes over, and the entries in between are unknown.
        arrive(3, 4, put(BOB));
        assertThat(concerns(ADA)).isTrue();
        applied = 4;
        assertThat(concerns(ADA)).isFalse();
        assertThat(concerns(BOB)).isTrue();

        // The replica was leader only briefly and is notified late.
        writes.lead(2);
        assertThat(concerns(BOB)).isTrue();
    }

    @Test
    void shouldTrackADuplicateEntryOnce() {
        arrive(1, 0, put(ADA), put(BOB));
        arrive(1, 0, put(ADA));

        assertThat(concerns(BOB)).isTrue();
        applied = 1;
        assertThat(concerns(ADA)).isFalse();
    }

    @Test
    void shouldAffectAllReadsWhenTooFarBehind() {
        byte[] bob = put(BOB);
        for (int index = 0; index <= UnappliedWrites.PLACES_MAX; index++) {
            arrive(1, index, bob);
        }
        assertThat(concerns(ADA)).isTrue();

        applied = 1;
        assertThat(concerns(ADA)).isFalse();
        assertThat(concerns(BOB)).isTrue();
    }

    /** One entry can change hundreds of index keys, so the limit applies to the amount of tracked data. */
    @Test
    void shouldLimitTrackedKeysAlsoForLargeEntries() {
        List<Command.EntryChange> changes = IntStream.range(0, UnappliedWrites.PLACES_MAX / 2)
                .mapToObj(number -> new Command.EntryChange(new Position(1, number), 100, ADA.key(), null))
                .toList();
        byte[] large = entry(new Command.ChangeIndex(TABLE, 3, new Position(1, 0), changes));
        arrive(1, 0, large, large);
        assertThat(concerns(BOB)).isFalse();

        arrive(1, 2, large);
        assertThat(concerns(BOB)).isTrue();
        applied = 1;
        assertThat(concerns(BOB)).isFalse();
        assertThat(concerns(range(TABLE, 100, 100))).isTrue();
    }
}
