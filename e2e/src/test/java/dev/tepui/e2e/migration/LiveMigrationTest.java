package dev.tepui.e2e.migration;

import dev.tepui.e2e.migration.MigrationRun.Stream;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates tables that are being written, while the source misbehaves and the member that runs the migrations is
 * killed. A seed fixes the workload and the draws of faults, but not the timing of the processes.
 */
@SystemTest
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LiveMigrationTest {
    private static final long SEED = Long.getLong("tepui.seed", 20_261_226L);
    private static final int SEEDS = Integer.getInteger("seeds", 20);
    private static final int CONCURRENT_SEEDS = 4;

    @TempDir
    static Path directory;

    private static MigrationPools pools;

    @BeforeAll
    static void start() {
        report("repeat with -Dtepui.seed=" + SEED + "; logs are in " + directory);
        pools = new MigrationPools(directory, ProjectFiles.find().fastStartOptions());
    }

    @AfterAll
    static void stop() {
        pools.close();
    }

    @Test
    void shouldEqualTheSourceAfterTheCutover() throws Exception {
        migrate("one", SEED, List.of(Stream.TRIMMED));
    }

    @Test
    void shouldApplyOrReportChangesThatArriveAfterTheCutover() throws Exception {
        Concurrently.forEach(
                List.of(LateChanges.DELAYED_RECORDS, LateChanges.LATE_SHARDS), late -> late.run(pools, SEED));
        LateChanges.FAILOVER.run(pools, SEED);
    }

    @Slow
    @Test
    void shouldFollowThePoolsOwnStreamAcrossASplit() throws Exception {
        migrate("own", SEED, List.of(Stream.DIRECT));
    }

    @Slow
    @Test
    void shouldEqualTheSourceWithManySeeds() throws Exception {
        List<Stream> streams = List.of(Stream.COMPLETE, Stream.TRIMMED, Stream.COMPLETE, Stream.VANISHED);
        for (int done = 0; done < SEEDS; done += CONCURRENT_SEEDS) {
            migrate("many", SEED + done, streams.subList(0, Math.min(CONCURRENT_SEEDS, SEEDS - done)));
        }
    }

    /** Runs one migration for each stream, with consecutive seeds. They share the kills and the split. */
    private static void migrate(String name, long firstSeed, List<Stream> streams) throws Exception {
        report("start");
        List<MigrationRun> runs = new CopyOnWriteArrayList<>();
        try {
            Concurrently.forEach(
                    IntStream.range(0, streams.size()).boxed().toList(),
                    index -> runs.add(new MigrationRun(pools, name, firstSeed + index, streams.get(index))));
            report("declaration");
            step("partial copy", runs, MigrationRun::awaitPartialCopy);
            pools.killLeader();
            step("first kill", runs, MigrationRun::continueCopy);
            step("verification", runs, MigrationRun::awaitVerificationWithoutRepairs);
            if (streams.contains(Stream.DIRECT)) {
                pools.splitSource();
            }
            pools.killLeader();
            step("second kill", runs, MigrationRun::loseChanges);
            step("repair", runs, MigrationRun::awaitRepair);
            step("all faults", runs, MigrationRun::awaitAllFaults);
            pools.awaitAllMembers();
            step("cutover", runs, MigrationRun::cutOver);
            step("comparison", runs, MigrationRun::assertTargetEqualsSource);
        } finally {
            runs.forEach(MigrationRun::close);
        }
    }

    private static void step(String name, List<MigrationRun> runs, Concurrently.Step<MigrationRun> step)
            throws Exception {
        Concurrently.forEach(runs, step);
        report(name);
    }

    private static void report(String event) {
        System.out.printf("LiveMigrationTest: %tT %s%n", System.currentTimeMillis(), event);
    }
}
