package dev.tepui.e2e.process;

import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Gives processes a control group each, with a limit like that of a pod. Needs root. */
public final class ControlGroups implements AutoCloseable {
    private static final Path HIERARCHY = Path.of("/sys/fs/cgroup");
    private static final boolean IS_VERSION_2 = Files.exists(HIERARCHY.resolve("cgroup.controllers"));

    /** A fifth of the period of Kubernetes, so that a small quota does not stall a process for long. */
    private static final long PERIOD_MICROS = 20_000;

    private static final Duration EXITS_WITHIN = Duration.ofSeconds(20);

    private final Map<Path, ChildProcess> groups = new HashMap<>();

    private ControlGroups() {}

    /** Returns an instance without groups. Throws if this process cannot create any. */
    public static ControlGroups create() throws IOException {
        if (!areAvailable()) {
            throw new IOException("only root can create control groups");
        }
        return new ControlGroups();
    }

    /** Whether this process may create control groups. */
    public static boolean areAvailable() {
        return Files.isWritable(parent("cpu").resolve("cgroup.procs"));
    }

    /** Limits a process to a share of one core. */
    public void limitCpu(ChildProcess process, double cores) {
        long micros = Math.round(cores * PERIOD_MICROS);
        Map<String, Object> settings = IS_VERSION_2
                ? Map.of("cpu.max", micros + " " + PERIOD_MICROS)
                : Map.of("cpu.cfs_period_us", PERIOD_MICROS, "cpu.cfs_quota_us", micros);
        limit(process, "cpu", settings);
    }

    /**
     * Limits the memory of a process, including the page cache. Call this when the process starts, because memory that
     * it already uses is not charged.
     */
    public void limitMemory(ChildProcess process, long bytes) {
        limit(process, "memory", Map.of(IS_VERSION_2 ? "memory.max" : "memory.limit_in_bytes", bytes));
    }

    private void limit(ChildProcess process, String controller, Map<String, Object> settings) {
        try {
            Path group = Files.createDirectory(parent(controller).resolve("tepui-" + process.pid()));
            groups.put(group, process);
            for (Map.Entry<String, Object> setting : settings.entrySet()) {
                Files.writeString(
                        group.resolve(setting.getKey()), setting.getValue().toString());
            }
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * In version 1, the parent is the group of this process, whose limits then still apply. In version 2, only the root
     * can have both processes and children with limits.
     */
    private static Path parent(String controller) {
        if (IS_VERSION_2) {
            return HIERARCHY;
        }
        try {
            return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                    .map(line -> line.split(":", 3))
                    .filter(fields -> ("," + fields[1] + ",").contains("," + controller + ","))
                    .map(fields -> Path.of(HIERARCHY.toString(), controller, fields[2]))
                    .findFirst()
                    .orElse(HIERARCHY.resolve(controller));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the processes, because only an empty control group can be removed. */
    @Override
    public void close() throws IOException {
        for (Map.Entry<Path, ChildProcess> group : groups.entrySet()) {
            group.getValue().stop(EXITS_WITHIN);
            Files.delete(group.getKey());
        }
    }
}
