package dev.tepui.e2e.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.PodVolumes;
import dev.tepui.e2e.bench.system.VolumePool;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.CloudVolume;
import dev.tepui.e2e.process.ControlGroups;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes to a real store faster than its volume lets it compact. */
@Slow
@SystemTest
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class CongestedVolumeTest {
    /** A small reserve makes files and memtables small, so the store soon has the levels of a large one. */
    private static final Map<String, String> SMALL_STORE =
            Map.of("TEPUI_GROUPS", "1", "TEPUI_DISK_RESERVE_BYTES", Long.toString(16 << 20));

    /** Five cycles of this store. */
    private static final double DEBT_MAX_BYTES = 1.3e9;

    private static final CloudVolume.Limits SLOW = new CloudVolume.Limits(Duration.ofMillis(1), 3_000, 30_000_000);

    @Test
    void shouldThrottleWritesWithoutAStall(@TempDir Path directory) throws IOException {
        TestEnvironment.assumeSupported(ControlGroups.areAvailable(), "control groups need root");
        ProjectFiles project = ProjectFiles.find();
        PodVolumes volumes = new PodVolumes(directory);
        StandalonePool member = StandalonePool.prepare(directory, 1, addresses -> SMALL_STORE);
        try (VolumePool pool = new VolumePool("", new ManagedPool(member, project, List.of()), volumes)) {
            Prerequisites.orSkip(() -> volumes.of("only"));
            member.placeData(name -> volumes.of("only").root().resolve("data"));
            member.onStart(volumes::limitMemory);
            member.start(project, List.of());
            RandomItems table = new RandomItems("large", Integer.MAX_VALUE);
            new DatasetLoader(pool.managed().target()).create(table.keys());
            volumes.limit(SLOW);

            Load window = Load.closed(128, Duration.ofSeconds(20));
            for (int windows = 0; windows < 21; windows++) {
                double items = Dataset.BATCH
                        * pool.measure(table.load().countingErrors(), window).perSecond();
                double debtBytes = pool.managed().sum("tepui_store_pending_compaction_bytes");
                System.out.printf("%,.0f items/s, compaction debt of %,.0f MB%n", items, debtBytes / 1e6);
                assertThat(items).isPositive();
                assertThat(debtBytes).isLessThan(DEBT_MAX_BYTES);
            }

            assertThat(pool.managed().sum("tepui_store_write_stall_seconds_total"))
                    .isZero();
        }
    }
}
