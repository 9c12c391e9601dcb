package dev.tepui.storage.background.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Images;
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
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.OperationalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeliverySchedulerTest {
    /** Records the size of each batch. */
    private record Counting(String capture, List<Integer> batches) implements ChangeConsumer {
        @Override
        public String kind() {
            return "counting";
        }

        @Override
        public String name() {
            return capture;
        }

        @Override
        public CompletionStage<Position> deliver(ChangeBatch batch) {
            batches.add(batch.changes().size());
            return CompletableFuture.completedFuture(batch.upTo());
        }
    }

    /** A consumer whose backfill includes deletions. */
    private record NewRegion(List<Change> changes) implements ChangeConsumer {
        @Override
        public String capture() {
            return "region";
        }

        @Override
        public String kind() {
            return "region";
        }

        @Override
        public String name() {
            return "there";
        }

        @Override
        public boolean wantsDeletions() {
            return true;
        }

        @Override
        public CompletionStage<Position> deliver(ChangeBatch batch) {
            changes.addAll(batch.changes());
            return CompletableFuture.completedFuture(batch.upTo());
        }
    }

    /** Accepts two in-flight batches of two changes each; the test completes them. */
    private record Distant(List<ChangeBatch> batches, List<CompletableFuture<Position>> responses)
            implements ChangeConsumer {
        @Override
        public String capture() {
            return "distant";
        }

        @Override
        public String kind() {
            return "region";
        }

        @Override
        public String name() {
            return "there";
        }

        @Override
        public int changesMax() {
            return 2;
        }

        @Override
        public int batchesMax() {
            return 2;
        }

        @Override
        public CompletionStage<Position> deliver(ChangeBatch batch) {
            batches.add(batch);
            responses.add(new CompletableFuture<>());
            return responses.getLast();
        }

        void respond(int batch) {
            responses.get(batch).complete(batches.get(batch).upTo());
        }
    }

    private record Term(int group, int number, AtomicInteger current) implements Leadership {
        @Override
        public boolean isHeld() {
            return number == current.get();
        }

        @Override
        public CompletionStage<Boolean> confirm() {
            return CompletableFuture.completedFuture(isHeld());
        }
    }

    private final AtomicInteger term = new AtomicInteger();
    private final InMemoryPool pool = new InMemoryPool();
    private final VirtualTime time = new VirtualTime();

    private final List<Integer> batches = new ArrayList<>();
    private ChangeConsumer consumer = new Counting("counting", batches);

    private DeliveryScheduler start(Executor executor) {
        pool.declare(
                new TableDefinition(
                        "orders",
                        List.of(new AttributeDefinition("id", KeyType.S)),
                        List.of(new KeyElement("id", Role.HASH)),
                        List.of(),
                        List.of(),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        Options.NONE),
                null,
                null);
        DeliveryScheduler deliveries = new DeliveryScheduler(
                new DeliveryScheduler.Parts(
                        pool,
                        new BackgroundRunner(time, new BackgroundBudget(time, 1)),
                        executor,
                        DeliveryObserver.NONE),
                new DeliveryScheduler.Scope(
                        pool::current,
                        table -> List.of(consumer),
                        group -> group == 0,
                        group -> new Term(group, term.get(), term)));
        deliveries.start();
        return deliveries;
    }

    private int table() {
        return pool.current().tables().get("orders").number();
    }

    private void put(int... keys) {
        for (int key : keys) {
            ItemKey place = new ItemKey(table(), 0, new Bytes(new byte[] {(byte) key}));
            Item item = new Item(Map.of("id", new AttributeValue.S("order-" + key)));
            ItemWrite write = new ItemWrite(place, null, ItemWrite.Returns.NOTHING, null);
            pool.write(0, new Command.PutItem(write, new Bytes(ItemCodec.encode(item))));
        }
    }

    /**
     * An occasional writer wants to read at once. Under load, each single change would cost as much as a whole batch.
     */
    @Test
    void shouldDeliverFewChangesAtOnceAndBatchMany() {
        DeliveryScheduler deliveries = start(Runnable::run);
        Capture.Spec wish = new Capture.Spec("counting", Images.NONE, Capture.Use.DELIVER);
        pool.write(0, new Command.CaptureTable(table(), 1, List.of(wish), null));
        put(1);
        time.pass(200);
        assertThat(batches).containsExactly(1);

        put(2);
        deliveries.changed(0, table());
        time.pass(0);
        assertThat(batches).containsExactly(1, 1);

        put(3, 4, 5, 6, 7);
        deliveries.changed(0, table());
        time.pass(0);
        put(8);
        deliveries.changed(0, table());
        time.pass(5);
        assertThat(batches).containsExactly(1, 1, 5);
        put(9);
        deliveries.changed(0, table());
        time.pass(5);
        assertThat(batches).containsExactly(1, 1, 5, 2);
    }

    /** The late response to the old term must not advance the position, from which the new term starts. */
    @Test
    void shouldEndADeliveryWithItsRaftTerm() {
        Distant remote = new Distant(new ArrayList<>(), new ArrayList<>());
        consumer = remote;
        start(Runnable::run);
        Capture.Spec wish = new Capture.Spec(remote.capture(), Images.NONE, Capture.Use.DELIVER);
        pool.write(0, new Command.CaptureTable(table(), 1, List.of(wish), null));
        put(1);
        time.pass(200);

        term.incrementAndGet();
        remote.respond(0);
        time.pass(2_000);

        assertThat(remote.batches())
                .extracting(batch -> batch.leadership().isHeld())
                .containsExactly(false, true);
        assertThat(remote.batches().getLast().changes())
                .isEqualTo(remote.batches().getFirst().changes());
    }

    /** A new region may receive an item from a region that has not yet seen its deletion. */
    @Test
    void shouldDeliverDeletionsToANewRegion() {
        List<Change> changes = new ArrayList<>();
        consumer = new NewRegion(changes);
        start(Runnable::run);
        VersioningSettings stamping = new VersioningSettings(1_000, "here");
        pool.write(0, new Command.CaptureTable(table(), 1, List.of(), stamping));
        put(1, 2);
        ItemKey first = new ItemKey(table(), 0, new Bytes(new byte[] {1}));
        pool.write(0, new Command.DeleteItem(new ItemWrite(first, null, ItemWrite.Returns.NOTHING, null)));

        Capture.Spec wish = new Capture.Spec("region", Images.NONE, Capture.Use.DELIVER_ALL);
        pool.write(0, new Command.CaptureTable(table(), 2, List.of(wish), stamping));
        time.pass(1_000);

        assertThat(changes).extracting(Change::kind).containsExactly(Change.Kind.REMOVE, Change.Kind.INSERT);
    }

    /** Accepts three in-flight batches; the test completes them. */
    private record FarAway(List<ChangeBatch> batches, List<CompletableFuture<Position>> responses)
            implements ChangeConsumer {
        @Override
        public String capture() {
            return "far";
        }

        @Override
        public String kind() {
            return "region";
        }

        @Override
        public String name() {
            return "far";
        }

        @Override
        public int batchesMax() {
            return 3;
        }

        @Override
        public CompletionStage<Position> deliver(ChangeBatch batch) {
            batches.add(batch);
            responses.add(new CompletableFuture<>());
            return responses.getLast();
        }

        void respond(int batch) {
            responses.get(batch).complete(batches.get(batch).upTo());
        }
    }

    @Test
    void shouldPipelineBatchesToADistantConsumer() {
        FarAway far = new FarAway(new ArrayList<>(), new ArrayList<>());
        consumer = far;
        DeliveryScheduler deliveries = start(Runnable::run);
        Capture.Spec wish = new Capture.Spec("far", Images.NONE, Capture.Use.DELIVER);
        pool.write(0, new Command.CaptureTable(table(), 1, List.of(wish), null));
        time.pass(200);
        for (int key = 1; key <= 5; key++) {
            put(key);
            deliveries.changed(0, table());
            time.pass(50);
        }
        assertThat(far.batches()).hasSize(3);

        far.respond(1);
        time.pass(2_000);
        assertThat(far.batches()).as("the first is still in flight").hasSize(3);
        assertThat(passed()).isLessThan(far.batches().get(0).upTo());
        far.respond(0);
        time.pass(50);
        assertThat(far.batches()).hasSize(4);
        assertThat(far.batches().get(3).changes()).hasSize(2);

        far.responses().get(2).completeExceptionally(new IllegalStateException("lost"));
        time.pass(2_000);
        assertThat(passed()).isLessThanOrEqualTo(far.batches().get(1).upTo());
        assertThat(far.batches().get(4).changes().getFirst())
                .as("all after the last that has arrived come again")
                .isEqualTo(far.batches().get(2).changes().getFirst());
    }

    private Position passed() {
        ReadReply reply = pool.read(0, new Read.GetCaptures(table()), true)
                .toCompletableFuture()
                .join();
        return ((ReadReply.CapturesAre) reply).captures().find("far").progress().passed();
    }

    private Distant startWithTwoBatchesInFlight() {
        Distant distant = new Distant(new ArrayList<>(), new ArrayList<>());
        consumer = distant;
        start(Runnable::run);
        Capture.Spec wish = new Capture.Spec("distant", Images.NONE, Capture.Use.DELIVER);
        pool.write(0, new Command.CaptureTable(table(), 1, List.of(wish), null));
        put(1, 2, 3, 4);
        time.pass(1_000);
        assertThat(distant.batches()).hasSize(2);
        return distant;
    }

    @Test
    void shouldDeliverTheLastOfSeveralBatchesAgainWhenItFails() {
        Distant distant = startWithTwoBatchesInFlight();
        distant.respond(0);
        time.pass(1_000);

        distant.responses().getLast().completeExceptionally(new OperationalException("the link is down"));
        time.pass(1_000);

        assertThat(distant.batches()).hasSize(3);
        assertThat(distant.batches().getLast().changes())
                .isEqualTo(distant.batches().get(1).changes());
    }

    /** Otherwise a consumer without room for a whole batch would receive everything many times. */
    @Test
    void shouldResendOnlyTheRestOfABatchWhileOthersAreInFlight() {
        Distant distant = startWithTwoBatchesInFlight();
        List<Change> first = distant.batches().getFirst().changes();
        distant.responses().getFirst().complete(first.getFirst().position());
        time.pass(1_000);

        assertThat(distant.batches()).hasSize(3);
        assertThat(distant.batches().getLast().changes()).containsExactly(first.getLast());

        distant.respond(1);
        distant.respond(2);
        time.pass(1_000);
        assertThat(distant.batches()).hasSize(3);
    }

    /** A stopping node has already shut down its threads when the scheduled round is due. */
    @Test
    void shouldNotUseTheExecutorAfterClose() {
        DeliveryScheduler deliveries = start(task -> {
            throw new RejectedExecutionException("terminated");
        });
        time.pass(100);
        assertThat(deliveries.statuses()).hasSize(1);

        deliveries.close();

        assertThatCode(() -> time.pass(1_000)).doesNotThrowAnyException();
    }
}
