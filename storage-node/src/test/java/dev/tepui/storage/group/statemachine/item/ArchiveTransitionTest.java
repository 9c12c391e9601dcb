package dev.tepui.storage.group.statemachine.item;

import static dev.tepui.storage.group.statemachine.IndexedTable.item;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ArchiveTransitionTest {
    private static final Shard SHARD = new Shard(0, 0, 0xFFFF);
    private static final Images NEW = new Images(false, true);
    private static final ItemKey KEY = Machines.key(1, 7, 1);

    private final MemoryStore store = new MemoryStore();
    private final Machines group = new Machines(new GroupStateMachine(SHARD, store));

    @TempDir
    private Path directory;

    @Test
    void shouldRecordTheGroupTimeOfChanges() {
        archive(1, "one");
        group.apply(Machines.put(KEY, Machines.item(1)));
        group.apply(new Command.MarkTime(5_000));
        group.apply(Machines.put(KEY, Machines.item(2)));
        group.apply(new Command.MarkTime(4_000));
        group.apply(Machines.put(KEY, Machines.item(3)));

        assertThat(changes(1)).extracting(Change::afterMillis).containsExactly(0L, 5_000L, 5_000L);
        assertThat(time()).isEqualTo(new ReadReply.TimeIs(6, 5_000, List.of()));
    }

    @Test
    void shouldRecordTheGroupTimeOfExistingItems() {
        group.apply(Machines.put(KEY, Machines.item(1)));
        group.apply(new Command.MarkTime(5_000));
        Capture.Spec wish = new Capture.Spec("index", NEW, Capture.Use.DELIVER_ALL);
        group.apply(new Command.CaptureTable(1, 1, List.of(wish), null));
        Bytes place = new Bytes(new byte[] {0, 7, 1});
        group.apply(new Command.RecordItems(
                1, "index", new Bytes(new byte[0]), List.of(place), null, Command.RecordItems.UNLIMITED));

        assertThat(changes(1)).extracting(Change::afterMillis).containsExactly(5_000L);
    }

    @Test
    void shouldReportPreparedTransactions() {
        UUID id = new UUID(1, 2);
        Transaction transaction = new Transaction(id, 9, List.of(0, 9), 0, null);
        Command.OfItem put = (Command.OfItem) Machines.put(KEY, Machines.item(1));
        group.apply(new Command.PrepareTransaction(transaction, List.of(put)));

        assertThat(time()).isEqualTo(new ReadReply.TimeIs(1, 0, List.of(id)));
        group.apply(new Command.FinishTransaction(id, true));
        assertThat(time()).isEqualTo(new ReadReply.TimeIs(2, 0, List.of()));
    }

    @Test
    void shouldReleaseArchivedChanges() {
        archive(1, "one");
        group.apply(Machines.put(KEY, Machines.item(1)));
        group.apply(Machines.put(KEY, Machines.item(2)));
        ArchiveProgress progress = progress(1, "one", new Position(2, 0));

        assertThat(group.apply(new Command.NoteArchived(List.of(progress)))).isEqualTo(new Reply.Done());

        assertThat(archives(1)).containsExactly(progress);
        group.apply(new Command.TrimChanges(1, Position.endOf(100)));
        assertThat(changes(1)).extracting(Change::position).containsExactly(new Position(3, 0));
    }

    @Test
    void shouldKeepTheLatestProgressOfEachArchive() {
        archive(1, "one", "two");
        archive(2, "one");
        group.apply(new Command.NoteArchived(List.of(
                progress(1, "one", new Position(1, 0)),
                progress(1, "two", new Position(1, 0)),
                progress(2, "one", new Position(1, 0)),
                progress(3, "one", new Position(1, 0)))));
        group.apply(new Command.NoteArchived(List.of(progress(1, "one", new Position(2, 0)))));
        // From a leader that has been replaced.
        group.apply(new Command.NoteArchived(List.of(progress(1, "one", new Position(1, 9)))));

        assertThat(archives(1))
                .containsExactlyInAnyOrder(
                        progress(1, "one", new Position(2, 0)), progress(1, "two", new Position(1, 0)));
        assertThat(archives(2)).hasSize(1);
        assertThat(archives(3)).isEmpty();
    }

    /** The previous leader may still be active and report older progress. */
    @Test
    void shouldNeverMoveProgressBackwards() {
        archive(1, "one");
        Position late = new Position(9, 0);
        group.apply(new Command.NoteArchived(List.of(new ArchiveProgress(1, "one", late, 5_000, 9_000, 3, 30))));
        group.apply(new Command.NoteArchived(
                List.of(new ArchiveProgress(1, "one", new Position(2, 0), 6_000, 7_000, 3, 30))));
        group.apply(new Command.NoteArchived(List.of(new ArchiveProgress(1, "one", new Position(3, 0), 0, 0, 0, 0))));

        assertThat(archives(1)).containsExactly(new ArchiveProgress(1, "one", late, 5_000, 9_000, 3, 30));
    }

    /** An idle table reports no new position, but the object store has recovered nevertheless. */
    @Test
    void shouldClearAFailureWhenTheObjectStoreRecovers() {
        archive(1, "one");
        String capture = ArchiveProgress.captureOf("one");
        group.apply(new Command.NoteFailure(1, capture, "the bucket is gone"));
        assertThat(failure(capture)).isEqualTo("the bucket is gone");

        group.apply(new Command.NoteArchived(List.of(progress(1, "one", Position.START))));
        assertThat(failure(capture)).isNull();
    }

    private String failure(String capture) {
        return ((ReadReply.CapturesAre) group.machine.respond(new Read.GetCaptures(1)))
                .captures()
                .find(capture)
                .progress()
                .failure();
    }

    @Test
    void shouldForgetArchivesThatHaveEnded() {
        archive(1, "one", "two");
        group.apply(new Command.NoteArchived(
                List.of(progress(1, "one", new Position(1, 0)), progress(1, "two", new Position(1, 0)))));

        group.apply(new Command.CaptureTable(1, 2, List.of(wish("two")), null));
        group.apply(new Command.NoteArchived(List.of(progress(1, "one", new Position(2, 0)))));

        assertThat(archives(1)).extracting(ArchiveProgress::archive).containsExactly("two");
        group.apply(new Command.DropTable(1, 1));
        assertThat(group.machine.respond(new Read.GetArchives(1))).isEqualTo(new ReadReply.NoSuchTable());
        assertThat(contents(store, Family.CHANGES)).isEmpty();
    }

    @Test
    void shouldBePartOfSnapshots() throws Exception {
        archive(1, "one");
        group.apply(new Command.MarkTime(5_000));
        group.apply(new Command.NoteArchived(List.of(progress(1, "one", new Position(1, 0)))));
        Path snapshot = Files.createDirectory(directory.resolve("snapshot"));
        WholeExport.write(group.machine, snapshot);
        GroupStateMachine other = new GroupStateMachine(SHARD, new MemoryStore());
        other.importFrom(snapshot);

        assertThat(other.respond(new Read.GetTime(10))).isEqualTo(time());
        assertThat(other.respond(new Read.GetArchives(1))).isEqualTo(new ReadReply.ArchivesAre(archives(1)));
    }

    /** The result equals individual puts, regardless of duplicates and batching. */
    @Test
    void shouldLoadItemsAsIfTheyWerePut() {
        IndexedTable table = new IndexedTable(1, Long.MAX_VALUE);
        MemoryStore expected = new MemoryStore();
        Machines putting = new Machines(new GroupStateMachine(SHARD, expected));
        for (Machines each : List.of(group, putting)) {
            each.apply(new Command.SetTimeToLive(1, 1, "expires"));
        }
        Random random = new Random(7);
        List<Command.LoadedItem> items = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Map<String, AttributeValue> item =
                    item("pk", "p" + random.nextInt(5), "sk", "s" + random.nextInt(20), "x", "y".repeat(i % 7));
            if (random.nextBoolean()) {
                item.putAll(item("n", random.nextInt(5), "s", "t" + i % 3, "expires", 1_800_000_000 + i));
            }
            putting.apply(table.put(item));
            ItemKey key = table.key(item);
            items.add(new Command.LoadedItem(key.hash(), key.key(), IndexedTable.encoded(item)));
        }

        load(table, items.subList(0, 120));
        load(table, items.subList(100, 200));
        List<Command.LoadedItem> last = new ArrayList<>(latest(items));
        load(table, last);
        load(table, last);

        for (Family family : List.of(Family.ITEMS, Family.STATISTICS, Family.EXPIRY)) {
            assertThat(contents(store, family)).as(family.name()).isEqualTo(contents(expected, family));
        }
        assertThat(contents(store, Family.CHANGES)).isEmpty();
    }

    /** The crash keeps the ingested files of both runs, but not their applied index. */
    @Test
    void shouldLoadOverlappingRunsAsIfTheirItemsWerePutAlsoWhenTheyAreReplayed() {
        IndexedTable table = new IndexedTable(1, Long.MAX_VALUE);
        MemoryStore expected = new MemoryStore();
        Machines putting = new Machines(new GroupStateMachine(SHARD, expected));
        List.of(group, putting).forEach(each -> each.apply(new Command.SetTimeToLive(1, 1, "expires")));
        NavigableSet<SortedItem> items = new TreeSet<>();
        for (int i = 0; i < 200; i++) {
            Map<String, AttributeValue> item =
                    item("pk", "p" + i % 40, "sk", "s" + i, "n", i % 5, "expires", 1_800_000_000 + i);
            putting.apply(table.put(item));
            items.add(SortedItem.of(1, table.codec().encode(item), IndexedTable.encoded(item)));
        }
        List<Command> runs = List.of(run(table, items, 0x4000, 0xFFFF), run(table, items, 0, 0x7FFF));

        runs.forEach(group::apply);
        MemoryStore crashed = store.crashed();
        GroupStateMachine restarted = new GroupStateMachine(SHARD, crashed);
        assertThat(restarted.applied().index()).isOne();
        assertThat(contents(crashed, Family.ITEMS)).hasSize(200);
        runs.forEach(new Machines(restarted)::apply);

        for (Family family : List.of(Family.ITEMS, Family.STATISTICS, Family.EXPIRY)) {
            assertThat(contents(crashed, family))
                    .as(family.name())
                    .isEqualTo(contents(store, family))
                    .isEqualTo(contents(expected, family));
        }
    }

    private static Command run(IndexedTable table, Set<SortedItem> items, int firstHash, int lastHash) {
        List<SortedItem> inside = items.stream()
                .filter(item -> new Shard(0, firstHash, lastHash).owns(KeyCodec.hashOf(item.position())))
                .toList();
        return new Command.LoadRun(
                1,
                1,
                LoadedRanges.hashes(firstHash, lastHash),
                new Bytes(SortedItem.pack(inside, SortedItem.SMALL)),
                table.indexes(),
                0);
    }

    @Test
    void shouldLoadNothingIntoATableThatClientsUse() {
        IndexedTable table = new IndexedTable(1, Long.MAX_VALUE);
        Map<String, AttributeValue> item = item("pk", "p", "sk", "k");
        ItemKey key = table.key(item);
        Command load = new Command.LoadItems(
                1, List.of(new Command.LoadedItem(key.hash(), key.key(), IndexedTable.encoded(item))), null);
        group.apply(new Command.CaptureTable(1, 1, List.of(), null));

        assertThat(group.apply(load))
                .isEqualTo(new Reply.Rejected(
                        Reply.Rejected.Kind.RESOURCE_IN_USE, "the table already accepts writes from clients"));
        group.apply(new Command.DropTable(1, 1));
        assertThat(group.apply(load)).isEqualTo(new Reply.NoSuchTable());
        assertThat(contents(store, Family.ITEMS)).isEmpty();
    }

    @Test
    void shouldLoadNoItemsOfOtherGroups() {
        Machines half = new Machines(new GroupStateMachine(new Shard(0, 0, 0x7FFF), store));
        Bytes item = Machines.item(1);
        Reply reply = half.apply(new Command.LoadItems(
                1,
                List.of(new Command.LoadedItem(7, KEY.key(), item), new Command.LoadedItem(0x8000, KEY.key(), item)),
                null));

        assertThat(reply)
                .isEqualTo(new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, "group 0 does not own hash 32768"));
        assertThat(contents(store, Family.ITEMS)).isEmpty();
    }

    private void load(IndexedTable table, List<Command.LoadedItem> items) {
        assertThat(group.apply(new Command.LoadItems(table.number(), items, table.indexes())))
                .isEqualTo(new Reply.Done());
    }

    private static List<Command.LoadedItem> latest(List<Command.LoadedItem> items) {
        Map<Bytes, Command.LoadedItem> latest = new LinkedHashMap<>();
        items.forEach(item -> latest.put(item.key(), item));
        return List.copyOf(latest.values());
    }

    private void archive(int table, String... names) {
        List<Capture.Spec> wishes =
                Stream.of(names).map(ArchiveTransitionTest::wish).toList();
        assertThat(group.apply(new Command.CaptureTable(table, 1, wishes, null)))
                .isEqualTo(new Reply.Done());
    }

    private static Capture.Spec wish(String archive) {
        return new Capture.Spec("archive " + archive, NEW, Capture.Use.DELIVER);
    }

    private static ArchiveProgress progress(int table, String archive, Position copied) {
        return new ArchiveProgress(table, archive, copied, 6_000, 9_000, 1, 2);
    }

    private ReadReply time() {
        return group.machine.respond(new Read.GetTime(10));
    }

    private List<ArchiveProgress> archives(int table) {
        return ((ReadReply.ArchivesAre) group.machine.respond(new Read.GetArchives(table))).archives();
    }

    private List<Change> changes(int table) {
        return ((ReadReply.ChangesAre)
                        group.machine.respond(new Read.GetChanges(table, Position.START, 100, Integer.MAX_VALUE)))
                .changes();
    }

    private static Map<String, String> contents(Store store, Family family) {
        Map<String, String> contents = new LinkedHashMap<>();
        HexFormat hex = HexFormat.of();
        try (Cursor cursor = store.scan(family, new byte[0], new byte[] {-1, -1}, true)) {
            while (cursor.next()) {
                contents.put(hex.formatHex(cursor.key()), hex.formatHex(cursor.value()));
            }
        }
        return contents;
    }
}
