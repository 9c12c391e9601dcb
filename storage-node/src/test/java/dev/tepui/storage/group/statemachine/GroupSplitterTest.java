package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadCodec;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the split of group 0, the only initial group of a pool, which creates group 1. */
@IntegrationTest
class GroupSplitterTest {
    private static final int TABLE = 1;
    private static final int FIRST_HASH = 0x8000;
    private static final List<String> VOTERS = List.of("a", "b", "c");
    private static final Command SPLIT = new Command.SplitGroup(1, FIRST_HASH, VOTERS);
    private static final Command PREPARE = new Command.PrepareSplit(1, FIRST_HASH);
    private static final GroupLayout LAYOUT = GroupLayout.of(1);
    private static final ItemKey LOWER = Machines.key(TABLE, FIRST_HASH - 1, 1);
    private static final ItemKey UPPER = Machines.key(TABLE, FIRST_HASH, 1);
    private static final Bytes ALL = new Bytes(new byte[0]);

    private final MemoryStore store = new MemoryStore();
    private final Machines parent = new Machines(open(store, 0));
    private final List<PendingBootstrap> reported = new ArrayList<>();

    @BeforeEach
    void fill() {
        parent.machine.onSplit(reported::add);
        parent.apply(Machines.put(LOWER, Machines.item(1)));
        parent.apply(Machines.put(UPPER, Machines.item(2)));
    }

    /** Opens the state machine like a node that knows at least the pool's initial groups. */
    private static GroupStateMachine open(MemoryStore store, int group) {
        return new GroupStateMachine(Shard.of(LAYOUT, group), store);
    }

    private Machines child() {
        return new Machines(open(store, 1));
    }

    private static ReadReply get(Machines group, ItemKey key) {
        return group.machine.respond(new Read.GetItem(key));
    }

    private static ReadReply scan(Machines group, int from, int to) {
        KeyCodec.Range range = KeyCodec.hashes(from, to);
        return group.machine.respond(
                new Read.GetRange(TABLE, range.from(), range.to(), Read.Direction.FORWARD, 100, 1 << 20));
    }

    @Test
    void shouldMoveTheUpperItemsToTheNewGroup() {
        Reply reply = parent.apply(SPLIT);

        assertThat(reply).isEqualTo(new Reply.SplitAt(3, 3));
        PendingBootstrap bootstrap = new PendingBootstrap(0, 1, new StateMachine.Position(3, 1), VOTERS);
        assertThat(reported).containsExactly(bootstrap);
        assertThat(PendingBootstrap.all(store)).containsExactly(bootstrap);
        Machines child = child();
        assertThat(child.machine.applied()).isEqualTo(new StateMachine.Position(3, 1));
        assertThat(get(child, UPPER)).isEqualTo(new ReadReply.ItemIs(Machines.item(2)));
        assertThat(get(parent, LOWER)).isEqualTo(new ReadReply.ItemIs(Machines.item(1)));
        assertThat(child.apply(Machines.put(UPPER, Machines.item(5), true))).isEqualTo(Machines.replaced(2, 5));

        assertThat(get(parent, UPPER)).isEqualTo(new ReadReply.Moved(1));
        assertThat(parent.apply(Machines.put(UPPER, Machines.item(7)))).isEqualTo(new Reply.Moved(1));
        assertThat(get(child, UPPER)).isEqualTo(new ReadReply.ItemIs(Machines.item(5)));
        bootstrap.markDone(store);
        assertThat(PendingBootstrap.all(store)).isEmpty();
    }

    @Test
    void shouldSplitOnlyOnce() {
        Reply first = parent.apply(SPLIT);

        assertThat(parent.apply(SPLIT)).isEqualTo(first);
        assertThat(new Machines(open(store, 0)).apply(SPLIT)).isEqualTo(first);
        assertThat(reported).hasSize(1);
    }

    @Test
    void shouldNeverShortenAPageSilently() {
        parent.apply(SPLIT);

        assertThat(scan(parent, 0, 0xFFFF)).isEqualTo(new ReadReply.Moved(1));
        assertThat(scan(parent, 0, FIRST_HASH)).isEqualTo(new ReadReply.Moved(1));
        assertThat(scan(parent, 0, FIRST_HASH - 1)).isEqualTo(new ReadReply.Page(List.of(Machines.item(1)), null, 2));
        Read whole = new Read.GetRange(TABLE, ALL, null, Read.Direction.FORWARD, 100, 1 << 20);
        assertThat(parent.machine.respond(whole)).isEqualTo(new ReadReply.Page(List.of(Machines.item(1)), null, 2));
        assertThat(child().machine.respond(whole)).isEqualTo(new ReadReply.Page(List.of(Machines.item(2)), null, 3));
    }

    @Test
    void shouldDeduplicateEarlierRequestsInBothGroups() {
        Attempt attempt = new Attempt(new UUID(5, 5), 0);
        Request request = new Request(new UUID(1, 1), 2, 0, attempt, Machines.put(UPPER, Machines.item(9), true));
        Reply written = parent.apply(request);
        Request plain = new Request(new UUID(1, 2), 2, 0, null, Machines.put(UPPER, Machines.item(4), true));
        Reply alsoWritten = parent.apply(plain);

        parent.apply(SPLIT);

        Machines child = child();
        assertThat(parent.apply(request)).isEqualTo(written);
        assertThat(parent.apply(plain)).isEqualTo(alsoWritten);
        assertThat(child.apply(request)).isEqualTo(written);
        assertThat(child.apply(plain)).isEqualTo(alsoWritten);
        Request again = new Request(new UUID(1, 3), 5, 0, new Attempt(attempt.request(), 1), request.command());
        assertThat(child.apply(again)).isEqualTo(written);
        assertThat(get(child, UPPER)).isEqualTo(new ReadReply.ItemIs(Machines.item(4)));
    }

    @Test
    void shouldPrepareInStepsAndIncludeLaterRequests() {
        for (int i = 0; i < 2_000; i++) {
            parent.apply(Machines.put(LOWER, Machines.item(1)));
        }
        assertThat(parent.apply(PREPARE)).isInstanceOf(Reply.Rejected.class);
        assertThat(parent.apply(PREPARE)).isEqualTo(new Reply.Done());
        Request late = new Request(new UUID(0, 1), 2, 0, null, Machines.put(UPPER, Machines.item(9), true));
        Reply written = parent.apply(late);

        parent.apply(SPLIT);

        assertThat(written).isEqualTo(Machines.replaced(2, 9));
        assertThat(child().apply(late)).isEqualTo(written);
    }

    @Test
    void shouldNotChangeTheChildAfterTheSplit(@TempDir Path snapshot) {
        MemoryStore other = new MemoryStore();
        Machines behind = new Machines(open(other, 0));
        behind.apply(PREPARE);
        parent.apply(PREPARE);
        parent.apply(SPLIT);
        WholeExport.write(parent.machine, snapshot);
        behind.machine.importFrom(snapshot);
        Map<Bytes, Bytes> inherited = requestsOfChild(store);

        for (Machines replica : List.of(parent, new Machines(behind.machine))) {
            replica.apply(Machines.put(LOWER, Machines.item(3)));
            assertThat(replica.apply(PREPARE)).isEqualTo(new Reply.Done());
        }

        assertThat(requestsOfChild(store)).hasSize(2).isEqualTo(inherited);
        assertThat(requestsOfChild(other)).isEmpty();
    }

    private static Map<Bytes, Bytes> requestsOfChild(MemoryStore store) {
        Map<Bytes, Bytes> requests = content(store, Family.REQUESTS);
        requests.keySet().removeIf(key -> key.compareTo(new Bytes(StoreLayout.groupFrom(1))) < 0);
        return requests;
    }

    @Test
    void shouldApplyAClientRequestInTheGroupThatNowOwnsItsItem() {
        parent.apply(SPLIT);
        Attempt attempt = new Attempt(new UUID(5, 5), 0);
        Command put = Machines.put(UPPER, Machines.item(9), true);

        assertThat(parent.apply(new Request(new UUID(1, 1), 3, 0, attempt, put)))
                .isEqualTo(new Reply.Moved(1));

        assertThat(child().apply(new Request(new UUID(1, 2), 3, 0, attempt, put)))
                .isEqualTo(Machines.replaced(2, 9));
    }

    @Test
    void shouldWaitForPreparedTransactionsAndRejectNewOnes() {
        UUID first = new UUID(0, 1);
        assertThat(parent.apply(prepare(first, LOWER))).isInstanceOf(Reply.Prepared.class);

        assertThat(parent.apply(SPLIT)).isInstanceOf(Reply.Rejected.class);

        assertThat(parent.apply(prepare(new UUID(0, 2), UPPER)))
                .isEqualTo(new Reply.Prepared(Reply.Prepared.Stage.REFUSED, List.of(new Reply.TransactionConflict())));
        assertThat(new Machines(open(store, 0)).apply(SPLIT)).isInstanceOf(Reply.Rejected.class);
        assertThat(parent.applyAt(
                        9, new Request(new UUID(9, 9), 3, 0, null, new Command.FinishTransaction(first, true))))
                .isEqualTo(new Reply.Done());
        assertThat(parent.apply(SPLIT)).isInstanceOf(Reply.SplitAt.class);
        assertThat(parent.apply(prepare(new UUID(0, 3), LOWER)))
                .extracting("stage")
                .isEqualTo(Reply.Prepared.Stage.READY);
        assertThat(child().apply(prepare(new UUID(0, 4), UPPER)))
                .extracting("stage")
                .isEqualTo(Reply.Prepared.Stage.READY);
    }

    @Test
    void shouldNotBlockTransactionsIndefinitelyWhileOneIsStuck() {
        parent.apply(prepare(new UUID(0, 1), LOWER));
        parent.apply(new Request(new UUID(8, 1), 0, 10_000, null, SPLIT));

        assertThat(parent.apply(new Request(new UUID(8, 2), 0, 10_100, null, prepare(new UUID(0, 2), UPPER))))
                .extracting("stage")
                .isEqualTo(Reply.Prepared.Stage.REFUSED);
        parent.apply(new Request(new UUID(8, 3), 0, 10_500, null, SPLIT));
        assertThat(parent.apply(new Request(new UUID(8, 4), 0, 10_600, null, prepare(new UUID(0, 2), UPPER))))
                .extracting("stage")
                .isEqualTo(Reply.Prepared.Stage.READY);
    }

    private static Command prepare(UUID id, ItemKey key) {
        return new Command.PrepareTransaction(new Transaction(id, 7, List.of(0, 7), 0, null), List.of((Command.OfItem)
                Machines.put(key, Machines.item(5))));
    }

    @Test
    void shouldTransferEachHalfToOtherMembersIndependently(@TempDir Path ofParent, @TempDir Path ofChild) {
        parent.apply(SPLIT);
        Machines child = child();
        child.apply(Machines.put(UPPER, Machines.item(8)));
        WholeExport.write(parent.machine, ofParent);
        WholeExport.write(child.machine, ofChild);
        MemoryStore other = new MemoryStore();
        Machines behind = new Machines(open(other, 0));
        behind.apply(Machines.put(LOWER, Machines.item(1)));
        behind.apply(Machines.put(UPPER, Machines.item(2)));

        assertThatThrownBy(() -> open(other, 1).importFrom(ofChild))
                .hasMessageContaining("has not applied the split yet");
        behind.machine.importFrom(ofParent);
        Machines copy = new Machines(open(other, 1));
        copy.machine.importFrom(ofChild);
        behind.machine.importFrom(ofParent);

        assertThat(get(behind, UPPER)).isEqualTo(new ReadReply.Moved(1));
        assertThat(get(behind, LOWER)).isEqualTo(new ReadReply.ItemIs(Machines.item(1)));
        assertThat(get(copy, UPPER)).isEqualTo(new ReadReply.ItemIs(Machines.item(8)));
        behind.machine.remove();
        assertThat(get(copy, UPPER)).isEqualTo(new ReadReply.ItemIs(Machines.item(8)));
        open(other, 0).remove();
        assertThat(get(copy, UPPER)).isEqualTo(new ReadReply.ItemIs(Machines.item(8)));
        assertThatThrownBy(() -> new Machines(open(other, 0)).apply(Machines.put(UPPER, Machines.item(2))))
                .hasMessageContaining("needs a snapshot newer than");
    }

    @Test
    void shouldLeaveTheChangesBeforeTheSplitToTheParent() {
        Capture.Spec ended = new Capture.Spec("stream", new Images(false, true), Capture.Use.READ);
        Capture.Spec sink = new Capture.Spec("sink", new Images(false, true), Capture.Use.DELIVER);
        parent.apply(new Command.CaptureTable(TABLE, 1, List.of(ended, sink), null));
        parent.apply(Machines.put(UPPER, Machines.item(3)));
        parent.apply(new Command.CaptureTable(TABLE, 2, List.of(sink), null));

        parent.apply(SPLIT);

        Machines child = child();
        assertThat(captures(parent).all()).extracting(Capture::name).containsExactly("stream", "sink");
        assertThat(captures(child).all()).singleElement().satisfies(capture -> {
            assertThat(capture.name()).isEqualTo("sink");
            assertThat(capture.from()).isEqualTo(Position.endOf(3));
            assertThat(capture.progress().passed()).isEqualTo(Position.endOf(6));
        });
        child.apply(Machines.put(UPPER, Machines.item(4)));
        parent.apply(Machines.put(LOWER, Machines.item(4)));
        assertThat(changedAt(parent)).containsExactly(4L, 7L);
        assertThat(changedAt(child)).containsExactly(7L);
        child.apply(new Command.TrimChanges(TABLE, Position.endOf(7)));
        assertThat(changedAt(child)).as("the sink has not got it").containsExactly(7L);
    }

    private static Captures captures(Machines group) {
        return ((ReadReply.CapturesAre) group.machine.respond(new Read.GetCaptures(TABLE))).captures();
    }

    private static List<Long> changedAt(Machines group) {
        Read read = new Read.GetChanges(TABLE, Position.START, 100, 1 << 20);
        return ((ReadReply.ChangesAre) group.machine.respond(read))
                .changes().stream().map(change -> change.position().index()).toList();
    }

    /** Copied data may have reached the disk without the batch that commits the split. */
    @Test
    void shouldProduceTheSameStateAfterACrashWhileCopying() {
        IndexedTable indexed = new IndexedTable(3, 10_000);
        for (int i = 0; i < 50; i++) {
            Command put = indexed.put(IndexedTable.item("pk", "p" + i, "sk", "s", "n", i));
            parent.apply(new Request(new UUID(4, i), i, 0, new Attempt(new UUID(3, i), 0), put));
        }
        parent.apply(new Command.SetTimeToLive(3, 1, "n"));
        parent.machine.flush();
        MemoryStore whole = store.crashed();
        MemoryStore broken = store.crashed();
        new Machines(open(whole, 0)).apply(SPLIT);
        WriteBatch copies = new WriteBatch();
        for (Family family : List.of(Family.REQUESTS, Family.TRANSACTIONS, Family.STATISTICS, Family.EXPIRY)) {
            content(whole, family).forEach((key, value) -> {
                boolean isNew = Arrays.equals(key.array(), 0, 4, StoreLayout.groupFrom(1), 0, 4);
                if (isNew && !Arrays.equals(key.array(), StoreLayout.ownership(1))) {
                    copies.put(family, key.array(), value.array());
                }
            });
        }
        assertThat(copies.changes()).hasSizeGreaterThan(70);
        broken.write(copies);

        new Machines(open(broken, 0)).apply(SPLIT);

        for (Family family : Family.values()) {
            assertThat(content(broken, family)).as("%s", family).isEqualTo(content(whole, family));
        }
        // Deleting the items would reveal an item collection size that was left behind in the parent.
        Machines lower = new Machines(open(whole, 0));
        Machines upper = new Machines(open(whole, 1));
        for (int i = 0; i < 50; i++) {
            Map<String, AttributeValue> key = IndexedTable.item("pk", "p" + i, "sk", "s");
            Machines owner = indexed.key(key).hash() < FIRST_HASH ? lower : upper;
            assertThat(owner.apply(indexed.delete(key))).isInstanceOf(Reply.Written.class);
        }
        for (Machines group : List.of(lower, upper)) {
            assertThat(group.machine.respond(new Read.GetRange(3, ALL, null, Read.Direction.FORWARD, 9, 9_000)))
                    .isEqualTo(new ReadReply.Page(List.of(), null, 0));
        }
        ReadReply.StatisticsAre sum = statistics(lower).plus(statistics(upper));
        assertThat(sum).isEqualTo(ReadReply.StatisticsAre.NONE);
    }

    /**
     * The halves are not counted separately, so one count may be negative, including while it is transferred to another
     * node.
     */
    @Test
    void shouldCountItemsExactlyInBothGroupsTogether() {
        for (int i = 0; i < 10; i++) {
            parent.apply(Machines.put(Machines.key(3, i, 1), Machines.item(4)));
        }
        parent.apply(SPLIT);
        Machines child = child();
        assertThat(statistics(parent).plus(statistics(child))).isEqualTo(new ReadReply.StatisticsAre(10, 50));

        for (int i = 0; i < 10; i++) {
            parent.apply(Machines.delete(Machines.key(3, i, 1)));
        }

        assertThat(new Machines(open(store, 0)).apply(Machines.delete(LOWER))).isInstanceOf(Reply.Written.class);
        ReadReply.StatisticsAre one = statistics(parent);
        assertThat(one).isEqualTo(new ReadReply.StatisticsAre(-5, -25));
        assertThat(ReadCodec.decodeReadReply(ReadCodec.encode(one))).isEqualTo(one);
        assertThat(one.clampedToZero()).isEqualTo(ReadReply.StatisticsAre.NONE);
        assertThat(one.plus(statistics(child))).isEqualTo(ReadReply.StatisticsAre.NONE);
    }

    private static ReadReply.StatisticsAre statistics(Machines group) {
        return (ReadReply.StatisticsAre) group.machine.respond(new Read.GetStatistics(3));
    }

    private static Map<Bytes, Bytes> content(MemoryStore store, Family family) {
        Map<Bytes, Bytes> content = new HashMap<>();
        try (Cursor cursor = store.scan(family, new byte[0], new byte[] {-1, -1, -1, -1, -1}, true)) {
            while (cursor.next()) {
                content.put(new Bytes(cursor.key()), new Bytes(cursor.value()));
            }
        }
        return content;
    }
}
