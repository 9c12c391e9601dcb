package dev.tepui.e2e.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Limits the CPU time of a process with a control group of its own, as the CPU limit of a pod does. Needs root. */
public final class CpuQuota implements AutoCloseable {
    private static final Path HIERARCHY = Path.of("/sys/fs/cgroup");

    /** A fifth of the period of Kubernetes, so that a small quota does not stall a process for long. */
    private static final long PERIOD_MICROS = 20_000;

    private static final Duration EXITS_WITHIN = Duration.ofSeconds(20);

    private final ChildProcess process;
    private final Path group;

    private CpuQuota(ChildProcess process, Path group) {
        this.process = process;
        this.group = group;
    }

    /** Whether this process may create control groups. */
    public static boolean isAvailable() {
        return Files.isWritable(root().resolve("cgroup.procs"));
    }

    /** Limits a process to a share of one core. */
    public static CpuQuota limit(ChildProcess process, double cores) throws IOException {
        Path group = Files.createDirectory(root().resolve("tepui-" + process.pid()));
        long micros = Math.round(cores * PERIOD_MICROS);
        if (root().equals(HIERARCHY)) {
            Files.writeString(group.resolve("cpu.max"), micros + " " + PERIOD_MICROS);
        } else {
            Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(micros));
        }
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
        return new CpuQuota(process, group);
    }

    /** Version 1 has a hierarchy for each controller. */
    private static Path root() {
        return Files.exists(HIERARCHY.resolve("cgroup.controllers")) ? HIERARCHY : HIERARCHY.resolve("cpu");
    }

    /** Stops the process, because only an empty control group can be removed. */
    @Override
    public void close() throws IOException {
        process.stop(EXITS_WITHIN);
        Files.delete(group);
    }
}
