package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.process.CloudVolume;
import dev.tepui.e2e.process.ControlGroups;
import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Gives each server of a system what a default pod has: a {@link CloudVolume}, and 1 GiB with its page cache. */
public final class PodVolumes implements AutoCloseable {
    private static final long MEMORY_BYTES = 1L << 30;
    private static final Duration WINDOW = Duration.ofMillis(500);
    private static final long QUIET_BYTES = 4 << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private final Path directory;
    private final ControlGroups groups;
    private final Map<String, CloudVolume> volumes = new LinkedHashMap<>();
    private CloudVolume.Limits limits = CloudVolume.Limits.NONE;

    public PodVolumes(Path directory) throws IOException {
        this.directory = directory;
        groups = ControlGroups.create();
    }

    /** Returns a server's volume, and creates it on first use. */
    public CloudVolume of(String server) {
        return volumes.computeIfAbsent(server, name -> {
            try {
                CloudVolume volume = CloudVolume.create(directory.resolve(name + ".volume"));
                volume.limit(limits);
                return volume;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Call this when the server starts. */
    public void limitMemory(ChildProcess server) {
        groups.limitMemory(server, MEMORY_BYTES);
    }

    /** Also applies to later volumes. */
    public void limit(CloudVolume.Limits next) {
        limits = next;
        volumes.values().forEach(volume -> volume.limit(next));
    }

    /** The total of all volumes. */
    public CloudVolume.Usage usage() throws IOException {
        CloudVolume.Usage total = new CloudVolume.Usage(0, 0, 0);
        for (CloudVolume volume : volumes.values()) {
            total = total.plus(volume.usage());
        }
        return total;
    }

    /** Waits until compactions and other background work have ended. */
    void awaitQuiet() throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        CloudVolume.Usage before;
        do {
            if (System.nanoTime() > deadline) {
                throw new IOException("the volumes in " + directory + " are still busy after " + PATIENCE);
            }
            before = usage();
            LockSupport.parkNanos(WINDOW.toNanos());
        } while (usage().minus(before).bytes() > QUIET_BYTES);
    }

    /** Stops the servers and deletes their volumes. */
    @Override
    public void close() throws IOException {
        limit(CloudVolume.Limits.NONE);
        groups.close();
        for (CloudVolume volume : volumes.values()) {
            volume.close();
        }
    }
}
