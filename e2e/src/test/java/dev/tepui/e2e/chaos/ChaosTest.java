package dev.tepui.e2e.chaos;

import dev.tepui.e2e.damage.DiskFaultMatrix;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no valid request and no single fault takes a pool down. It covers what the simulation replaces: JRaft,
 * RocksDB, the disk and the memory limit. CONTRIBUTING.md describes the options.
 */
@SystemTest
class ChaosTest {
    @TempDir
    Path directory;

    /** These seeds use every API, and have hung syncs, a slow disk, a killed member and a full disk. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldSurviveAShortRun() throws Exception {
        run(LongStream.rangeClosed(1, 4), 10, List.of());
    }

    @Test
    @Slow
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldSurviveALongRun() throws Exception {
        long first = Long.getLong("tepui.seed", 1);
        Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("tepui.chaos.minutes", 30)));
        LongStream seeds =
                LongStream.iterate(first, seed -> seed == first || Instant.now().isBefore(end), seed -> seed + 1);
        // With the optimizing compiler, as in the image, items of tiny values take a third of the CPU time.
        run(seeds, 100, List.of("-XX:TieredStopAtLevel=4"));
    }

    @Test
    @Slow
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldSurviveDiskFaults() throws Exception {
        try (JsonClient client = new JsonClient()) {
            DiskFaultMatrix.play(
                    "ChaosTest#shouldSurviveDiskFaults", directory, new BurstsDuringDiskFaults(client, new Journal()));
        }
    }

    private void run(LongStream seeds, int percent, List<String> jvmOptions) throws Exception {
        String checkout = System.getProperty("tepui.chaos.checkout");
        ProjectFiles build = checkout == null ? ProjectFiles.find() : new ProjectFiles(Path.of(checkout));
        Journal journal = new Journal();
        try (ChaosPool pool = new ChaosPool(build, jvmOptions, directory, journal);
                JsonClient client = new JsonClient()) {
            pool.start();
            ChaosRun run = new ChaosRun(pool, client, journal, percent);
            try {
                run.play(seeds);
            } catch (AssertionError | ExecutionException e) {
                String repeat = "make test-one T='ChaosTest#shouldSurviveALongRun' SLOW=1"
                        + " ARGS='-Dtepui.chaos.minutes=0 -Dtepui.seed=" + run.seed()
                        + (checkout == null ? "'" : " -Dtepui.chaos.checkout=" + checkout + "'");
                String report = """
                        Seed %d failed: %s
                        Repeat it with: %s
                        Logs, data and heap dumps are in %s. The latest requests and faults were:
                        %s
                        """.formatted(run.seed(), e.getMessage(), repeat, directory, journal.recent());
                throw new AssertionError(report, e);
            }
        }
    }
}
