package dev.tepui.storage.group.statemachine.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Change.Kind;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.StampedPlace;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests table 1, which is replicated to another region. A request's time equals its log index unless the test specifies
 * one.
 */
@IntegrationTest
class RegionsTransitionTest {
    private static final GroupLayout LAYOUT = GroupLayout.of(1);
    private static final VersioningSettings STAMPING = new VersioningSettings(50, "here");
    private static final ItemKey KEY = Machines.key(1, 0x1000, 1);
    private static final ItemKey OTHER = Machines.key(1, 0x9000, 2);
    private static final Bytes ONE = Machines.item(1);
    private static final Bytes TWO = Machines.item(2);
    private static final Bytes BEGINNING = new Bytes(new byte[0]);
    private static final Capture.Spec REGION = new Capture.Spec("region there", Images.NONE, Capture.Use.DELIVER_ALL);
    private static final Capture.Spec STREAM =
            new Capture.Spec("stream", new Images(true, true), Capture.Use.DELIVER_ALL);

    private final MemoryStore store = new MemoryStore();
    private final Machines group = new Machines(open(0));

    private GroupStateMachine open(int number) {
        return new GroupStateMachine(Shard.of(LAYOUT, number), store);
    }

    private void share(Capture.Spec... wishes) {
        group.apply(new Command.CaptureTable(1, 1, List.of(wishes), STAMPING));
    }

    private Reply applyAt(long millis, Command command) {
        long index = group.machine.applied().index();
        return group.apply(new Request(UUID.randomUUID(), index, millis, null, command));
    }

    private static Bytes place(ItemKey key) {
        return new KeyCodec.Key(key.hash(), key.key()).position();
    }

    private static RegionalItem version(GroupStateMachine machine, ItemKey key) {
        ReadReply.VersionsAre are =
                (ReadReply.VersionsAre) machine.respond(new Read.GetVersions(1, List.of(place(key)), 1));
        return are.versions().getFirst();
    }

    private VersionTimestamp stamp(ItemKey key) {
        return version(group.machine, key).stamp();
    }

    private static Command arrival(ItemKey key, Bytes item, VersionTimestamp stamp) {
        RegionalItem version = new RegionalItem(key.key(), item, stamp);
        return new Command.ReplicateItems(1, List.of(new Command.ArrivedItem(key.hash(), version)), null);
    }

    private List<Change> changes() {
        Read read = new Read.GetChanges(1, Position.START, 100, 1 << 20);
        return ((ReadReply.ChangesAre) group.machine.respond(read)).changes();
    }

    private List<StampedPlace> places() {
        return ((ReadReply.PlacesAre) group.machine.respond(new Read.GetPlaces(1, BEGINNING, 100))).places();
    }

    @Test
    void shouldGiveEachVersionALaterTimestamp() {
        group.apply(Machines.put(OTHER, ONE));
        share();

        applyAt(1_000, Machines.put(KEY, ONE));
        assertThat(version(group.machine, KEY))
                .isEqualTo(new RegionalItem(KEY.key(), ONE, new VersionTimestamp(1_000, 0, "here")));
        // Written with a clock that is behind.
        applyAt(900, Machines.put(KEY, TWO));
        assertThat(stamp(KEY)).isEqualTo(new VersionTimestamp(1_000, 1, "here"));
        applyAt(1_001, Machines.delete(KEY));

        assertThat(version(group.machine, KEY))
                .isEqualTo(new RegionalItem(KEY.key(), null, new VersionTimestamp(1_001, 0, "here")));
        assertThat(stamp(OTHER)).isEqualTo(VersionTimestamp.FIRST);
        assertThat(version(group.machine, Machines.key(1, 7, 7))).isNull();
        assertThat(places())
                .containsExactly(
                        new StampedPlace(place(KEY), new VersionTimestamp(1_001, 0, "here"), 1_001, ContentDigest.NONE),
                        new StampedPlace(place(OTHER), VersionTimestamp.FIRST, 0, ContentDigest.NONE));
    }

    @Test
    void shouldReplicateWritesThatChangeNothing() {
        share(REGION, STREAM);
        applyAt(1_000, Machines.put(KEY, ONE));
        applyAt(2_000, Machines.put(KEY, ONE));
        applyAt(3_000, Machines.delete(OTHER));

        assertThat(stamp(KEY)).isEqualTo(new VersionTimestamp(2_000, 0, "here"));
        assertThat(stamp(OTHER)).isEqualTo(new VersionTimestamp(3_000, 0, "here"));
        assertThat(changes())
                .extracting(Change::kind, Change::cause, Change::key, Change::newItem, Change::concernsOtherRegions)
                .containsExactly(
                        tuple(Kind.INSERT, Cause.CLIENT, KEY.key(), ONE, true),
                        tuple(Kind.INSERT, Cause.BACKFILL, KEY.key(), null, true),
                        tuple(Kind.REMOVE, Cause.BACKFILL, OTHER.key(), null, true));
    }

    @Test
    void shouldAssignNoTimestampWhenNothingIsWritten() {
        share(REGION);
        applyAt(1_000, Machines.put(KEY, ONE));
        ItemWrite write = new ItemWrite(KEY, null, ItemWrite.Returns.NOTHING, null);
        Condition never = new Condition.Test(
                Function.ATTRIBUTE_EXISTS, List.of(new Operand.Path(List.of(new Operand.Name("missing")))));
        Update removal = new Update(List.of(new Update.Remove(new Operand.Path(List.of(new Operand.Name("b"))))));
        ItemWrite ofNothing = new ItemWrite(OTHER, null, ItemWrite.Returns.NOTHING, null).withRules(ItemRules.SERVICE);

        applyAt(2_000, new Command.DeleteItem(new ItemWrite(KEY, never, ItemWrite.Returns.NOTHING, null)));
        Transaction alone = new Transaction(new UUID(0, 1), 0, List.of(0), 1, null);
        applyAt(2_000, new Command.CommitTransaction(alone, List.of(new Command.CheckItem(write))));
        applyAt(2_000, new Command.UpdateItem(ofNothing, ONE, removal));

        assertThat(stamp(KEY)).isEqualTo(new VersionTimestamp(1_000, 0, "here"));
        assertThat(version(group.machine, OTHER)).isNull();
        assertThat(changes()).hasSize(1);
    }

    /** A write in another region that extends the item's TTL must be the later version. */
    @Test
    void shouldTimestampAnExpiryJustAfterTheExpiredVersion() {
        IndexedTable table = new IndexedTable(1, Long.MAX_VALUE);
        var item = IndexedTable.item("pk", "p", "sk", "s", "n", 5_000);
        share(REGION);
        group.apply(new Command.SetTimeToLive(1, 1, "n"));
        applyAt(1_000, table.put(item));

        ItemKey key = table.key(item);
        applyAt(9_000_000, new Command.DeleteExpired(1, 9_000, List.of(place(key)), table.indexes()));

        assertThat(version(group.machine, key))
                .isEqualTo(new RegionalItem(key.key(), null, new VersionTimestamp(1_000, 0, "here").expired()));
        assertThat(changes()).extracting(Change::cause).containsExactly(Cause.CLIENT, Cause.EXPIRY);
    }

    @Test
    void shouldAcceptOnlyLaterVersions() {
        group.apply(Machines.put(OTHER, ONE));
        share(STREAM);
        applyAt(1_000, Machines.put(KEY, ONE));

        assertThat(group.apply(arrival(KEY, TWO, new VersionTimestamp(999, 9, "there"))))
                .isEqualTo(new Reply.Replicated(List.of(), 0, 1));
        assertThat(version(group.machine, KEY).item()).isEqualTo(ONE);
        // The region name breaks the tie.
        assertThat(group.apply(arrival(KEY, TWO, new VersionTimestamp(1_000, 0, "there"))))
                .isEqualTo(new Reply.Replicated(List.of(), 1, 0));
        assertThat(group.apply(arrival(KEY, TWO, new VersionTimestamp(1_000, 0, "there"))))
                .isEqualTo(new Reply.Replicated(List.of(), 0, 0));
        assertThat(group.apply(arrival(OTHER, null, new VersionTimestamp(1, 0, "there"))))
                .isEqualTo(new Reply.Replicated(List.of(), 1, 0));

        assertThat(version(group.machine, KEY))
                .isEqualTo(new RegionalItem(KEY.key(), TWO, new VersionTimestamp(1_000, 0, "there")));
        assertThat(changes())
                .extracting(Change::kind, Change::cause, Change::oldItem, Change::newItem, Change::concernsOtherRegions)
                .containsExactly(
                        tuple(Kind.INSERT, Cause.CLIENT, null, ONE, true),
                        tuple(Kind.MODIFY, Cause.REPLICATION, ONE, TWO, false),
                        tuple(Kind.REMOVE, Cause.REPLICATION, ONE, null, false));
        assertThat(group.machine.respond(new Read.GetStatistics(1))).isEqualTo(new ReadReply.StatisticsAre(1, 3));
    }

    @Test
    void shouldDeferReplicatedWritesToLockedItems() {
        share();
        Transaction transaction = new Transaction(new UUID(0, 1), 7, List.of(0, 7), 0, null);
        group.apply(new Command.PrepareTransaction(transaction, List.of((Command.OfItem) Machines.put(KEY, ONE))));
        VersionTimestamp stamp = new VersionTimestamp(1, 0, "there");
        Command both = new Command.ReplicateItems(
                1,
                List.of(
                        new Command.ArrivedItem(OTHER.hash(), new RegionalItem(OTHER.key(), TWO, stamp)),
                        new Command.ArrivedItem(KEY.hash(), new RegionalItem(KEY.key(), TWO, stamp))),
                null);

        assertThat(group.apply(both)).isEqualTo(new Reply.Replicated(List.of(1), 1, 0));
        ReadReply.VersionsAre versions = (ReadReply.VersionsAre)
                group.machine.respond(new Read.GetVersions(1, List.of(place(KEY), place(OTHER)), 100));
        assertThat(versions.locked()).containsExactly(true, false);
        applyAt(1_000, new Command.FinishTransaction(transaction.id(), true));

        assertThat(group.apply(both)).isEqualTo(new Reply.Replicated(List.of(), 0, 1));
        assertThat(version(group.machine, KEY))
                .isEqualTo(new RegionalItem(KEY.key(), ONE, new VersionTimestamp(1_000, 0, "here")));
    }

    @Test
    void shouldRecordVersionsForOtherRegionsAndItemsForIndexes() {
        applyAt(1_000, Machines.put(KEY, ONE));
        share(REGION, STREAM);
        applyAt(2_000, Machines.delete(OTHER));
        List<Bytes> places = List.of(place(KEY), place(OTHER));

        group.apply(new Command.RecordItems(1, STREAM.name(), BEGINNING, places, null, Command.RecordItems.UNLIMITED));
        group.apply(new Command.RecordItems(1, REGION.name(), BEGINNING, places, null, Command.RecordItems.UNLIMITED));
        group.apply(new Command.RepeatItems(1, places));

        assertThat(changes().subList(1, 6))
                .extracting(Change::kind, Change::cause, Change::newItem, Change::concernsOtherRegions)
                .containsExactly(
                        tuple(Kind.INSERT, Cause.BACKFILL, ONE, false),
                        tuple(Kind.INSERT, Cause.BACKFILL, null, true),
                        tuple(Kind.REMOVE, Cause.BACKFILL, null, true),
                        tuple(Kind.INSERT, Cause.BACKFILL, null, true),
                        tuple(Kind.REMOVE, Cause.BACKFILL, null, true));
        assertThat(changes()).hasSize(6);
    }

    @Test
    void shouldPurgeOldTombstones() {
        share();
        applyAt(1_000, Machines.put(KEY, ONE));
        applyAt(2_000, Machines.delete(OTHER));
        List<Bytes> places = List.of(place(KEY), place(OTHER));

        group.apply(new Command.ForgetStamps(1, places, 2_000));
        assertThat(places()).hasSize(2);
        group.apply(new Command.ForgetStamps(1, places, 2_001));

        assertThat(places())
                .containsExactly(
                        new StampedPlace(place(KEY), new VersionTimestamp(1_000, 0, "here"), 0, ContentDigest.NONE));
    }

    @Test
    void shouldPaginateItemPositions() {
        group.apply(Machines.put(OTHER, ONE));
        share();
        applyAt(1_000, Machines.put(KEY, ONE));

        ReadReply.PlacesAre first = (ReadReply.PlacesAre) group.machine.respond(new Read.GetPlaces(1, BEGINNING, 1));
        assertThat(first.lastPlace()).isEqualTo(place(KEY));
        assertThat(first.places()).extracting(StampedPlace::place).containsExactly(place(KEY));

        assertThat(group.machine.respond(new Read.GetPlaces(1, first.lastPlace(), 2)))
                .isEqualTo(new ReadReply.PlacesAre(
                        List.of(new StampedPlace(place(OTHER), VersionTimestamp.FIRST, 0, ContentDigest.NONE)), null));
    }

    @Test
    void shouldMoveTimestampsWithTheirItems() {
        share(REGION);
        applyAt(1_000, Machines.put(KEY, ONE));
        applyAt(2_000, Machines.put(OTHER, ONE));
        group.apply(new Command.SplitGroup(1, 0x8000, List.of("a")));
        Machines child = new Machines(open(1));

        assertThat(group.apply(arrival(OTHER, TWO, new VersionTimestamp(3_000, 0, "there"))))
                .isEqualTo(new Reply.Moved(1));
        assertThat(group.machine.respond(new Read.GetVersions(1, List.of(place(OTHER)), 1)))
                .isEqualTo(new ReadReply.Moved(1));
        assertThat(group.machine.respond(new Read.GetPlaces(1, place(OTHER), 1)))
                .isEqualTo(new ReadReply.Moved(1));
        assertThat(places()).extracting(StampedPlace::place).containsExactly(place(KEY));
        assertThat(version(child.machine, OTHER).stamp()).isEqualTo(new VersionTimestamp(2_000, 0, "here"));
        child.apply(new Request(new UUID(3, 3), 5, 1_500, null, Machines.put(OTHER, TWO)));

        assertThat(version(child.machine, OTHER).stamp()).isEqualTo(new VersionTimestamp(2_000, 1, "here"));
    }

    @Test
    void shouldTransferTimestampsToOtherMembers(@TempDir Path directory) {
        share();
        applyAt(1_000, Machines.put(KEY, ONE));
        applyAt(2_000, Machines.delete(OTHER));
        WholeExport.write(group.machine, directory);

        GroupStateMachine member = new GroupStateMachine(Shard.of(LAYOUT, 0), new MemoryStore());
        member.importFrom(directory);

        assertThat(version(member, KEY)).isEqualTo(version(group.machine, KEY));
        assertThat(version(member, OTHER)).isEqualTo(version(group.machine, OTHER));
    }

    @Test
    void shouldAcceptNothingForADroppedTable() {
        share(REGION);
        applyAt(1_000, Machines.put(KEY, ONE));
        group.apply(new Command.DropTable(1, 1));
        group.apply(new Command.DropTable(STAMPING.number(), 1));

        assertThat(group.apply(arrival(KEY, TWO, new VersionTimestamp(3_000, 0, "there"))))
                .isEqualTo(new Reply.NoSuchTable());
        assertThat(isStored()).isFalse();
    }

    @Test
    void shouldStopVersioningWhenNoOtherRegionRemains() {
        share(REGION);
        applyAt(1_000, Machines.put(KEY, ONE));
        group.apply(new Command.CaptureTable(1, 2, List.of(STREAM), null));
        group.apply(new Command.DropTable(STAMPING.number(), 1));
        // A late command with an older version.
        group.apply(new Command.CaptureTable(1, 1, List.of(REGION), STAMPING));
        applyAt(2_000, Machines.put(KEY, ONE));

        assertThat(group.apply(arrival(KEY, TWO, new VersionTimestamp(3_000, 0, "there"))))
                .isInstanceOf(Reply.Rejected.class);
        assertThat(stamp(KEY)).isEqualTo(VersionTimestamp.FIRST);
        assertThat(changes()).hasSize(1);
        assertThat(isStored()).isTrue();
        group.apply(Machines.delete(KEY));
        assertThat(isStored()).isFalse();
    }

    /** Returns whether the store holds any items or version timestamps. */
    private boolean isStored() {
        try (Cursor cursor = store.scan(
                Family.ITEMS, StoreLayout.itemsFrom(0, 0), StoreLayout.itemsFrom(Integer.MAX_VALUE - 1, 0), true)) {
            return cursor.next();
        }
    }
}
