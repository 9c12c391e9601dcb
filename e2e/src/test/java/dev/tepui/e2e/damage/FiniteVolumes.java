package dev.tepui.e2e.damage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.kube.kubelet.SmallVolumes;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;

/** The size-limited volumes of a pool's members, and the least free space that they have had. */
final class FiniteVolumes implements AutoCloseable {
    static final long SIZE_BYTES = 400L << 20;

    private static final long EXPANDED_BYTES = 3 * SIZE_BYTES;

    /** Below the reserve of an expanded volume. */
    private static final long LOW_BYTES = EXPANDED_BYTES * 9 / 100;

    private static final long FULL_BELOW_BYTES = 1 << 20;
    private static final long POLL_MILLIS = 10;

    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final LongAccumulator leastFreeBytes = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final SmallVolumes mounts;
    private final List<Path> directories;

    FiniteVolumes(String name, List<Path> directories) {
        this.mounts = new SmallVolumes(name);
        this.directories = directories;
    }

    void mount() {
        for (Path directory : directories) {
            directory.toFile().mkdirs();
            mounts.mountOfSize(directory, SIZE_BYTES);
        }
        poller.scheduleWithFixedDelay(
                () -> directories.forEach(directory ->
                        leastFreeBytes.accumulate(directory.toFile().getUsableSpace())),
                0,
                POLL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    void expand(int member) {
        resize(member, EXPANDED_BYTES);
    }

    /** Makes an expanded volume low, until it is resized. The member then purges its log early. */
    void makeLow(int member) {
        mounts.fill(directories.get(member), LOW_BYTES);
    }

    void resize(int member, long bytes) {
        mounts.free(directories.get(member));
        mounts.resize(directories.get(member), bytes);
    }

    /** Resizes a volume, so that its content takes this share. */
    void fit(int member, int percent) {
        File volume = directories.get(member).toFile();
        resize(member, (volume.getTotalSpace() - volume.getUsableSpace()) * 100 / percent);
    }

    void assertNeverFull() {
        assertThat(leastFreeBytes.get()).as("least free bytes of any volume").isGreaterThan(FULL_BELOW_BYTES);
    }

    @Override
    public void close() {
        poller.close();
        mounts.close();
    }
}
