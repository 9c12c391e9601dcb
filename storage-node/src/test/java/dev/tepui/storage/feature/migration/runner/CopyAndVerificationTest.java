package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.property.Seed;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Copies and verifies simulated tables while clients write, the stream lags and requests fail. */
@Timeout(50)
class CopyAndVerificationTest {
    private static final int RUNS = 25;
    private static final int ITEMS = 120;
    private static final long UNLIMITED = 1_000_000_000;

    private final RandomGenerator random = Seed.random(CopyAndVerificationTest.class);

    private SimulatedTables tables(boolean isDisturbed) {
        SimulatedTables tables = new SimulatedTables(new SplittableRandom(random.nextLong()), isDisturbed);
        IntStream.range(0, ITEMS).forEach(id -> tables.source.put(id, TestItems.item(id, "first")));
        return tables;
    }

    private static Workers workers(SimulatedTables tables) {
        return new Workers(new BackgroundRunner(tables, new BackgroundBudget(tables, 1)), failure -> {});
    }

    private static void followUntil(SimulatedTables tables, BooleanSupplier isDone) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    boolean wasDone = isDone.getAsBoolean();
                    tables.drainStream();
                    return wasDone;
                });
    }

    private RunnerState.Verification verify(SimulatedTables tables, RunnerState.Verification from) {
        try (Workers workers = workers(tables)) {
            VerificationRun run = new VerificationRun(tables.transfer(UNLIMITED, () -> {}), workers, from);
            run.start();
            followUntil(tables, () -> run.progress().target().done());
            return run.progress();
        }
    }

    private RunnerState.Verification verify(SimulatedTables tables) {
        return verify(tables, RunnerState.Verification.start(null, 1 + random.nextInt(4)));
    }

    @Test
    void shouldNeverOverwriteAChangeWithAnOlderScannedItem() {
        for (int run = 0; run < RUNS; run++) {
            SimulatedTables tables = tables(true);
            try (Workers workers = workers(tables)) {
                InitialCopy copy = new InitialCopy(
                        tables.transfer(UNLIMITED, () -> {}), workers, RunnerState.Copy.start(null, 1 + run % 5));

                copy.startScan();
                followUntil(tables, () -> copy.progress().isDone());
            }

            assertThat(tables.target).isEqualTo(tables.source);
        }
    }

    @Test
    void shouldLoadTheRestOfAnExportWithoutOverwritingChanges() {
        SimulatedTables tables = tables(false);
        SourceExport export = new ListedExport(List.copyOf(tables.source.values()));
        IntStream.range(0, 10).forEach(round -> tables.writeAsClients());
        tables.drainStream();
        Transfer transfer = tables.transfer(UNLIMITED, () -> {});

        try (Workers workers = workers(tables)) {
            InitialCopy copy = new InitialCopy(transfer, workers, RunnerState.Copy.start("export", 2));
            copy.startLoad(export);
            followUntil(tables, () -> copy.progress().isDone());

            assertThat(Segment.items(copy.progress().segments())).isEqualTo(ITEMS);
        }
        assertThat(tables.target).isEqualTo(tables.source);
    }

    /** Five files, each of which fails after one page whenever it is opened. */
    private record ListedExport(List<Item> all) implements SourceExport {
        @Override
        public Items open(int file, long skippedItems) {
            List<Item> page = all.stream()
                    .filter(item -> TestItems.id(item) % files() == file)
                    .skip(skippedItems)
                    .limit(7)
                    .toList();
            AtomicBoolean wasRead = new AtomicBoolean();
            return new Items() {
                @Override
                public List<Item> next() {
                    if (wasRead.getAndSet(true)) {
                        throw new SourceException(SourceException.Kind.UNREACHABLE, "The connection was reset.");
                    }
                    return page;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public int files() {
            return 5;
        }

        @Override
        public long itemCount() {
            return all.size();
        }

        @Override
        public String tableArn() {
            return "arn";
        }

        @Override
        public String tableId() {
            return null;
        }

        @Override
        public long exportMillis() {
            return 0;
        }
    }

    @Test
    void shouldCountAndRepairExactlyTheMissingDifferentAndExtraItems() {
        for (int run = 0; run < RUNS; run++) {
            SimulatedTables tables = tables(true);
            tables.target.putAll(tables.source);
            Set<Integer> damaged = new HashSet<>();
            for (int left = run; left > 0; left--) {
                int id = random.nextInt(SimulatedTables.HOT_ITEMS, 2 * ITEMS);
                boolean isLost = id < ITEMS && random.nextBoolean();
                tables.target.compute(id, (same, old) -> isLost ? null : TestItems.item(id, "wrong"));
                damaged.add(id);
            }

            RunnerState.Verification result = verify(tables);

            assertThat(tables.target).isEqualTo(tables.source);
            assertThat(result.differences()).isEqualTo(damaged.size());
        }
    }

    @Test
    void shouldLookUpNoKeysInTheSourceIfTheTablesAreEqual() {
        SimulatedTables tables = tables(false);
        tables.target.putAll(tables.source);

        RunnerState.Verification result = verify(tables);

        assertThat(Segment.items(result.source())).isEqualTo(ITEMS);
        assertThat(tables.keysRead()).isZero();
    }

    @Test
    void shouldFindExtraItemsWhenItResumesAfterTheScanOfTheSource() {
        SimulatedTables tables = tables(false);
        tables.target.putAll(tables.source);
        tables.target.put(ITEMS, TestItems.item(ITEMS, "extra"));

        RunnerState.Verification result = verify(
                tables, new RunnerState.Verification("t", List.of(new Segment(null, ITEMS, true)), Segment.START, 2));

        assertThat(tables.target).isEqualTo(tables.source);
        assertThat(result.differences()).isEqualTo(3);
    }

    @Test
    void shouldLookUpOnlyTheExtraItemWhereverItResumes() {
        SimulatedTables tables = tables(false);
        tables.target.putAll(tables.source);
        Set<RunnerState.Verification> checkpoints = ConcurrentHashMap.newKeySet();
        tables.target.put(ITEMS, TestItems.item(ITEMS, "extra"));
        try (Workers workers = workers(tables)) {
            var run =
                    new VerificationRun(tables.transfer(1, () -> {}), workers, RunnerState.Verification.start(null, 3));
            tables.onScan = () -> checkpoints.add(run.progress());
            run.start();
            followUntil(tables, () -> run.progress().target().done());
        }
        tables.onScan = () -> {};

        assertThat(checkpoints).hasSizeGreaterThan(5);
        for (RunnerState.Verification checkpoint : checkpoints) {
            tables.target.put(ITEMS, TestItems.item(ITEMS, "extra"));
            int keysBefore = tables.keysRead();
            Bytes stored = RunnerStateCodec.encode(RunnerState.START.withVerification(checkpoint));

            verify(tables, RunnerStateCodec.decode(stored).verification());

            assertThat(tables.keysRead() - keysBefore).isEqualTo(1);
            assertThat(tables.target).isEqualTo(tables.source);
        }
    }

    @Test
    void shouldKeepTheItemsIfTheSourceHasBeenRecreated() {
        SimulatedTables tables = tables(false);
        tables.target.putAll(tables.source);
        tables.source.clear();
        var recreated = new SourceTable.Description("arn", "second-id", List.of(), 0, 0, null);
        Transfer transfer = tables.transfer(UNLIMITED, () -> SourceCheck.check(TestItems.TABLE, recreated, "first-id"));

        try (Workers workers = workers(tables)) {
            new VerificationRun(transfer, workers, RunnerState.Verification.start(null, 2)).start();
            followUntil(tables, () -> workers.problem() != null);

            assertThat(workers.problem().reason()).isEqualTo("SourceReplaced");
        }
        assertThat(tables.target).hasSize(ITEMS);
    }

    @Test
    void shouldReadAtTheLimitOfCapacityUnits() throws InterruptedException {
        SimulatedTables tables = tables(false);
        IntStream.range(0, 2_000).forEach(id -> tables.source.put(id, TestItems.item(id, "x".repeat(2_000))));
        SourceReader reader = tables.transfer(50, () -> {}).source();
        long startMillis = tables.nowMillis();

        for (Segment at = Segment.START; !at.done(); ) {
            at = reader.scan(0, 1, at, (items, next, sequence) -> next);
            // One page may be ahead of the limit.
            assertThat(tables.consumedUnits()).isLessThanOrEqualTo((tables.nowMillis() - startMillis) * 0.05 + 51);
        }

        assertThat(tables.consumedUnits() / (tables.nowMillis() - startMillis) * 1_000)
                .isGreaterThan(45);
    }
}
