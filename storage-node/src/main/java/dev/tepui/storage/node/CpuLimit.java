package dev.tepui.storage.node;

import com.sun.management.OperatingSystemMXBean;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.pool.member.load.CpuUsage;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines how many CPUs this process may use: the cgroup quota of its container, which may be fractional and may
 * change at run time, or otherwise the machine's CPUs.
 */
final class CpuLimit {
    private static final Logger LOG = LoggerFactory.getLogger(CpuLimit.class);
    private static final Path CGROUP = Path.of("/sys/fs/cgroup");

    private static final long NANOS_PER_TICK = 10_000_000;

    private CpuLimit() {}

    /** Returns the CPU usage tracker of this process. */
    static CpuUsage ofThisProcess() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new CpuUsage(
                () -> of(CGROUP, Runtime.getRuntime().availableProcessors()),
                system::getProcessCpuTime,
                system::getCpuLoad,
                () -> idleNanos(Path.of("/proc/stat")));
    }

    /** In a container, the JDK reports only the container's own usage. */
    static long idleNanos(Path statistics) {
        try (BufferedReader lines = Files.newBufferedReader(statistics)) {
            String[] ticks = String.valueOf(lines.readLine()).split(" +");
            // The idle time, and the idle time while a task waits for a disk.
            return (Long.parseLong(ticks[4]) + Long.parseLong(ticks[5])) * NANOS_PER_TICK;
        } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException unreadable) {
            LOG.debug("cannot read the idle time reason={}", FailureText.of(unreadable));
            return -1;
        }
    }

    /**
     * Reads the quota of cgroup v2 or v1, capped at the available CPUs.
     *
     * @param cgroup the directory at which the container's cgroup is mounted
     * @param available the CPU count that the JVM reports, which rounds a quota up
     */
    static double of(Path cgroup, int available) {
        Path v2 = cgroup.resolve("cpu.max");
        Path v1 = cgroup.resolve("cpu/cpu.cfs_quota_us");
        try {
            if (Files.isReadable(v2)) {
                String[] parts = read(v2).split(" ");
                return limit(parts[0], parts[1], available);
            }
            if (Files.isReadable(v1)) {
                return limit(read(v1), read(v1.resolveSibling("cpu.cfs_period_us")), available);
            }
        } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException unreadable) {
            LOG.debug("cannot read the CPU limit reason={}", FailureText.of(unreadable));
        }
        return available;
    }

    /** Without a limit, the quota is {@code max} in cgroup v2 and {@code -1} in cgroup v1. */
    private static double limit(String quota, String period, int available) {
        return quota.equals("max") || quota.equals("-1")
                ? available
                : Math.min(available, Double.parseDouble(quota) / Double.parseDouble(period));
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file).strip();
    }
}
