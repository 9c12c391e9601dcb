package dev.tepui.storage.background.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.catalogue.DeletionStage;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.GenerationSealStep;
import dev.tepui.storage.pool.control.catalogue.TableDrainStep;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Removes and renames sinks that have a backlog, on the real state machines. */
class CountingPropagationStepTest {
    /** Large enough that a backlog has several pages. */
    private static final String PADDING = "x".repeat(20_000);

    private final VirtualTime time = new VirtualTime();
    private final MachineGroups groups = new MachineGroups(2, index -> time.nowMillis());
    private final Dropped dropped = new Dropped(new HashMap<>());
    private final CountingPropagationStep step = new CountingPropagationStep(
            new ConsumerPropagationStep(groups, () -> false), dropped, FakePoolTime.of(time::nowMillis), time);
    private int written;

    private record Dropped(Map<String, Integer> bySink) implements SinkObserver {
        @Override
        public void deadLettered(String table, String sink, int changes) {
            throw new AssertionError("no change is sent");
        }

        @Override
        public void dropped(String table, String sink, int changes) {
            bySink.merge(table + "/" + sink, changes, Integer::sum);
        }
    }

    @BeforeEach
    void createTable() {
        groups.apply(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        groups.apply(Replica.CATALOGUE, new Command.PlacePool(MemberList.parse("a/a", 1), 1, 2));
        declare("mail");
    }

    @Test
    void shouldCountWhatARemovedSinkHasNotReceivedOnce() {
        put(0, 5);
        acknowledgeAll(0);
        put(0, 30);
        put(1, 40);
        time.pass(60_000);

        Table stopping = declare();
        settle(stopping);

        assertThat(dropped.bySink()).isEqualTo(Map.of("orders/mail", 70));
        assertThat(table().consumers().sinks().all()).isEmpty();
    }

    @Test
    void shouldCountASinkThatIsRemovedFromADrainingTable() {
        put(0, 5);
        time.pass(60_000);
        delete();
        TableDrainStep drain = new TableDrainStep(
                groups::catalogue, new GenerationSealStep(groups, FakePoolTime.of(time::nowMillis), time));
        time.runUntil(drain.take(table()).toCompletableFuture()::isDone, 100);
        assertThat(table().generation().phase()).isEqualTo(Generation.Phase.DRAINING);

        declare();

        assertThat(dropped.bySink()).isEqualTo(Map.of("orders/mail", 5));
        assertThat(DeletionStage.of(groups.catalogue(), table())).isEqualTo(DeletionStage.DROP);
    }

    @Test
    void shouldCountASinkThatIsRemovedJustBeforeItsTable() {
        put(0, 5);
        time.pass(60_000);
        declareOnly();
        delete();

        settle(table());

        assertThat(dropped.bySink()).isEqualTo(Map.of("orders/mail", 5));
        assertThat(step.isNeeded(table())).isFalse();
    }

    @Test
    void shouldCountNothingForASinkThatKeepsUp() {
        put(0, 5);
        time.pass(60_000);
        acknowledgeAll(0);
        put(0, 5);
        time.pass(500);

        declare();

        assertThat(dropped.bySink()).isEmpty();
    }

    @Test
    void shouldCountEvenTheRecentChangesOfAFailingSink() {
        put(0, 5);
        groups.apply(0, new Command.NoteFailure(table().number(), capture(), "status 500"));

        declare();

        assertThat(dropped.bySink()).isEqualTo(Map.of("orders/mail", 5));
    }

    @Test
    void shouldRemoveASinkWhoseBacklogTakesTooLongToCount() {
        put(0, 100);
        time.pass(60_000);
        groups.changeReplies(reply -> {
            time.pass(10_000);
            return reply;
        });

        declare();

        assertThat(dropped.bySink().get("orders/mail")).isBetween(1, 99);
        assertThat(table().consumers().sinks().all()).isEmpty();
    }

    @Test
    void shouldKeepTheBacklogOfARenamedSink() {
        put(0, 5);
        time.pass(60_000);

        declare("letters");
        assertThat(dropped.bySink()).isEmpty();
        declare();

        assertThat(dropped.bySink()).isEqualTo(Map.of("orders/letters", 5));
    }

    /** Returns the table as it was before the step. */
    private Table declare(String... names) {
        declareOnly(names);
        Table declared = table();
        settle(declared);
        return declared;
    }

    private void delete() {
        groups.apply(Replica.CATALOGUE, new Command.BeginDeleteTable("orders", "resource"));
    }

    private void declareOnly(String... names) {
        List<StreamSink> sinks = Stream.of(names)
                .map(name -> new StreamSink(
                        name,
                        new StreamSink.Endpoint("http://mail", 10, null),
                        100,
                        new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.NEW_IMAGE, false),
                        new StreamSink.RetryPolicy(-1, -1)))
                .toList();
        groups.apply(
                Replica.CATALOGUE,
                new Command.DeclareTable(Machines.definition("orders", false), sinks, "resource", "id", 1_000));
    }

    private void settle(Table table) {
        if (step.isNeeded(table)) {
            CompletableFuture<Boolean> done = step.take(table).toCompletableFuture();
            time.runUntil(done::isDone, 100);
            assertThat(done).isCompletedWithValue(true);
        }
    }

    private Table table() {
        return groups.catalogue().get("orders");
    }

    private String capture() {
        return ConsumerPropagationStep.captureOf(
                table().consumers().sinks().wanted().getFirst());
    }

    private void put(int group, int items) {
        Bytes item = new Bytes(ItemCodec.encode(new Item(Map.of("padding", new AttributeValue.S(PADDING)))));
        for (int i = 0; i < items; i++) {
            ItemKey key = new ItemKey(table().number(), group * 0xFFFF, new Bytes(new byte[] {(byte) written++}));
            groups.apply(group, new Command.PutItem(new ItemWrite(key, null, ItemWrite.Returns.NOTHING, null), item));
        }
    }

    private void acknowledgeAll(int group) {
        ReadReply all = groups.read(group, new Read.GetChanges(table().number(), Position.START, 100, 1 << 20), true)
                .toCompletableFuture()
                .join();
        groups.apply(group, new Command.PassChanges(table().number(), capture(), ((ReadReply.ChangesAre) all).upTo()));
    }
}
