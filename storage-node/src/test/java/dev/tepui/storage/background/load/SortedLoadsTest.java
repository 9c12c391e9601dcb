package dev.tepui.storage.background.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.ForwardingGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.RealTime;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads tables and indexes on the real state machines, and compares them with what ordinary writes produce. */
@IntegrationTest
class SortedLoadsTest {

    private static final int ITEMS = 1_500;

    private final RealTime time = new RealTime();
    private final BackgroundRunner runner = new BackgroundRunner(time, new BackgroundBudget(time, 1));
    private final MachineGroups machines = new MachineGroups(2);
    private final Random random = new Random(1);

    /** Runs before each sorted run that has items. */
    private Runnable disturbance = () -> {};

    private int singleLoads;
    private long spareBytes = Long.MAX_VALUE;

    private final Groups groups = new ForwardingGroups() {
        @Override
        public Groups groups() {
            return machines;
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
            if (command instanceof Command.LoadRun run && !run.range().isEmpty()) {
                disturbance.run();
            }
            singleLoads += command instanceof Command.LoadItems ? 1 : 0;
            return machines.write(group, command);
        }
    };

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        runner.close();
        time.close();
    }

    @Test
    void shouldCountEachItemOnceWhenALoadIsRepeatedAfterAFailure() throws InterruptedException {
        Table table = declare(List.of());
        failAtRun(4);
        assertThatThrownBy(() -> loadAll(table)).hasMessage("crash");
        assertThat(LoadProgress.ranges(groups, table.number())
                        .toCompletableFuture()
                        .join()
                        .share(0, 0xFFFF))
                .isStrictlyBetween(0.5, 0.99);

        loadAll(table);

        assertHolds(table.number(), expectedItems());
        assertThat(singleLoads).isZero();
    }

    @Test
    void shouldContinueItemByItemWhereAnEarlierAttemptHasDoneSo() throws InterruptedException {
        Table table = declare(List.of());
        try (TableLoader loader = TableLoader.ofSome(groups, runner, table)) {
            for (int id = 0; id < 20; id++) {
                loader.add(KeyCodec.of(table).encode(item(id, id)), IndexedTable.encoded(item(id, id)));
            }
            loader.finish();
        }

        loadAll(table);

        assertHolds(table.number(), expectedItems());
    }

    @Test
    void shouldBuildAnIndexThatEqualsItsTableDespiteWritesSplitsAndAFailure() throws InterruptedException {
        Table table = withLoadingIndex();
        failAtRun(3);
        assertThatThrownBy(() -> loadIndex(table)).hasMessage("crash");
        changeItems(table);
        AtomicInteger runs = new AtomicInteger();
        disturbance = () -> {
            changeItems(table);
            if (runs.incrementAndGet() == 2) {
                machines.split(1, 0xC000);
            }
        };

        loadIndex(table);

        assertThat(machines.count()).isEqualTo(3);
        assertIndexEqualsTableAfterDeliveries();
    }

    @Test
    void shouldRejectALateRunOnceTheIndexHasReceivedChanges() throws InterruptedException {
        Table table = withLoadingIndex();
        changeItems(table);
        loadIndex(table);
        assertIndexEqualsTableAfterDeliveries();

        Command late = new Command.LoadRun(
                table.number(),
                index().number(),
                LoadedRanges.hashes(0, 1),
                new Bytes(SortedItem.pack(List.of(), SortedItem.FAST)),
                null,
                0);

        assertThat(machines.apply(0, late)).isInstanceOf(Reply.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource({"100000000, false", "1000, true"})
    void shouldSortInPassesOrLeaveTheIndexToTheBackfillIfSpaceIsShort(long spare, boolean isLeft)
            throws InterruptedException {
        Table table = withLoadingIndex();
        spareBytes = spare;

        new IndexLoad(groups, runner, scratch(), table).run(140_000_000);

        assertThat(index().status()).isEqualTo(TableIndex.Status.BACKFILLING);
        assertThat(capture(0).progress().isRecording()).isEqualTo(isLeft);
        assertThat(contents(index().number())).hasSize(isLeft ? 0 : ITEMS);
    }

    private void failAtRun(int failing) {
        AtomicInteger runs = new AtomicInteger();
        disturbance = () -> {
            if (runs.incrementAndGet() == failing) {
                throw new IllegalStateException("crash");
            }
        };
    }

    private Table declare(List<GlobalIndex> indexes) {
        List<AttributeDefinition> attributes = Stream.of("id", "owner")
                .limit(1L + indexes.size())
                .map(name -> new AttributeDefinition(name, KeyType.N))
                .toList();
        TableDefinition definition = new TableDefinition(
                "orders",
                attributes,
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                indexes,
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        return ((Reply.TableIs)
                        machines.apply(Replica.CATALOGUE, new Command.DeclareTable(definition, null, null, "id", 1)))
                .table();
    }

    private Table withLoadingIndex() throws InterruptedException {
        Table table = declare(List.of(new GlobalIndex(
                "byOwner",
                List.of(new KeyElement("owner", Role.HASH)),
                new Projection(ProjectionType.ALL, List.of()),
                null,
                null,
                null)));
        loadAll(table);
        new ConsumerPropagationStep(groups, () -> true)
                .take(table)
                .toCompletableFuture()
                .join();
        assertThat(index().status()).isEqualTo(TableIndex.Status.LOADING);
        assertThat(consumers()).isEmpty();
        return table();
    }

    private Table table() {
        return machines.catalogue().get("orders");
    }

    private TableIndex index() {
        return table().consumers().indexes().find("byOwner");
    }

    private ScratchFiles scratch() {
        return new ScratchFiles(directory, () -> spareBytes, false);
    }

    private static Map<String, AttributeValue> item(int id, int owner) {
        return IndexedTable.item("id", id, "owner", owner % 100, "text", "x".repeat(id % 300));
    }

    private void loadAll(Table table) throws InterruptedException {
        try (TableLoader loader = TableLoader.ofAll(groups, runner, table, scratch())) {
            for (int id = 0; id < ITEMS; id++) {
                loader.add(KeyCodec.of(table).encode(item(id, id)), IndexedTable.encoded(item(id, id)));
            }
            loader.finish();
        }
    }

    private void loadIndex(Table table) throws InterruptedException {
        new IndexLoad(groups, runner, scratch(), table).run(0);
    }

    private void changeItems(Table table) {
        for (int i = 0; i < 50; i++) {
            Map<String, AttributeValue> item = item(random.nextInt(ITEMS + 100), random.nextInt(100));
            ItemKey key = ItemKey.of(table.number(), KeyCodec.of(table).encode(item));
            ItemWrite write = new ItemWrite(key, null, ItemWrite.Returns.NOTHING, null);
            machines.apply(
                    machines.groupOf(key.hash()),
                    random.nextInt(4) == 0
                            ? new Command.DeleteItem(write)
                            : new Command.PutItem(write, IndexedTable.encoded(item)));
        }
    }

    private List<ChangeConsumer> consumers() {
        return table().consumers().indexes().all().stream()
                .filter(TableIndex::receivesChanges)
                .<ChangeConsumer>map(index -> new IndexConsumer(
                        groups,
                        DeliveryObserver.NONE,
                        "orders",
                        index.name(),
                        ConsumerPropagationStep.captureOf(index),
                        index.schema(table().definition()),
                        null))
                .toList();
    }

    private Capture capture(int group) {
        return ((ReadReply.CapturesAre) read(group, new Read.GetCaptures(table().number())))
                .captures()
                .find(ConsumerPropagationStep.captureOf(index()));
    }

    /** Parents deliver before the groups that were split from them. */
    private void assertIndexEqualsTableAfterDeliveries() {
        for (int group = 0; group < machines.count(); group++) {
            Progress progress = capture(group).progress();
            assertThat(progress.isRecording()).isFalse();
            ReadReply.ChangesAre page = (ReadReply.ChangesAre)
                    read(group, new Read.GetChanges(table().number(), progress.passed(), 100_000, 1 << 30));
            consumers()
                    .getFirst()
                    .deliver(new ChangeBatch(group, page.changes(), page.upTo(), 0, null, progress.recordedAt()))
                    .toCompletableFuture()
                    .join();
        }
        assertHolds(index().number(), contents(table().number()));
    }

    private static List<Bytes> expectedItems() {
        return IntStream.range(0, ITEMS)
                .mapToObj(id -> IndexedTable.encoded(item(id, id)))
                .toList();
    }

    private void assertHolds(int number, List<Bytes> expected) {
        ReadReply.StatisticsAre counted = IntStream.range(0, machines.count())
                .mapToObj(group -> (ReadReply.StatisticsAre) read(group, new Read.GetStatistics(number)))
                .reduce(ReadReply.StatisticsAre.NONE, ReadReply.StatisticsAre::plus);

        assertThat(contents(number).stream().sorted().toList())
                .isEqualTo(expected.stream().sorted().toList());
        assertThat(counted.itemCount()).isEqualTo(expected.size());
        assertThat(counted.sizeBytes())
                .isEqualTo(expected.stream()
                        .mapToLong(item -> ItemCodec.sizeBytes(item.array()))
                        .sum());
    }

    private List<Bytes> contents(int number) {
        GroupLayout layout = machines.layout();
        return IntStream.range(0, layout.count())
                .boxed()
                .flatMap(group -> {
                    KeyCodec.Range own = KeyCodec.hashes(layout.firstHash(group), layout.lastHash(group));
                    Read all =
                            new Read.GetRange(number, own.from(), own.to(), Read.Direction.FORWARD, 100_000, 1 << 30);
                    return ((ReadReply.Page) read(group, all)).items().stream();
                })
                .toList();
    }

    private ReadReply read(int group, Read read) {
        return machines.read(group, read, true).toCompletableFuture().join();
    }
}
