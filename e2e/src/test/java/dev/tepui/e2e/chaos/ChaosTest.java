package dev.tepui.e2e.chaos;

import dev.tepui.e2e.Slow;
import dev.tepui.e2e.SystemTest;
import dev.tepui.e2e.project.ProjectFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no valid request and no single fault takes a pool down. It covers what the simulation replaces: JRaft,
 * RocksDB, the disk and the memory limit. CONTRIBUTING.md describes the options.
 */
@SystemTest
class ChaosTest {
    private static final long SEED = Long.getLong("tepui.seed", 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    @Slow
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldSurviveEachFaultOnce() throws Exception {
        run("shouldSurviveEachFaultOnce", LongStream.range(SEED, SEED + Fault.values().length), 10);
    }

    @Test
    @Slow
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldSurviveALongRun() throws Exception {
        Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("tepui.chaos.minutes", 30)));
        LongStream seeds =
                LongStream.iterate(SEED, seed -> seed == SEED || Instant.now().isBefore(end), seed -> seed + 1);
        run("shouldSurviveALongRun", seeds, 100);
    }

    private void run(String test, LongStream seeds, int percent) throws Exception {
        String checkout = System.getProperty("tepui.chaos.checkout");
        ProjectFiles build = checkout == null ? ProjectFiles.find() : new ProjectFiles(Path.of(checkout));
        Journal journal = new Journal();
        try (ChaosPool pool = new ChaosPool(build, directory, journal);
                JsonClient client = new JsonClient()) {
            pool.start();
            ChaosRun run = new ChaosRun(pool, client, journal, percent);
            try {
                run.play(seeds);
            } catch (AssertionError | ExecutionException e) {
                String repeat = "make test-one T='ChaosTest#" + test + "' SLOW=1 ARGS='-Dtepui.seed=" + run.seed()
                        + (checkout == null ? "'" : " -Dtepui.chaos.checkout=" + checkout + "'");
                String report = """
                        Seed %d failed, in a run that began with seed %d: %s
                        Repeat it with: %s
                        Logs, data and heap dumps are in %s. The latest requests and faults were:
                        %s
                        """.formatted(run.seed(), SEED, e.getMessage(), repeat, directory, journal.recent());
                throw new AssertionError(report, e);
            }
        }
    }
}
