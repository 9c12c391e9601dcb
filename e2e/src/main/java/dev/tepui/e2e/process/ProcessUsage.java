package dev.tepui.e2e.process;

import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The resource usage of a running process, as the kernel reports it (Linux only).
 *
 * @param cpu the user and system time so far
 * @param residentKib the resident memory in KiB
 * @param threads the current number of threads
 */
public record ProcessUsage(Duration cpu, long residentKib, int threads) {
    /** Clock ticks per second in /proc/PID/stat: USER_HZ, 100 on every Linux that Java runs on. */
    private static final int TICKS_PER_SECOND = 100;

    /** Fields of /proc/PID/stat after the name: user and system time, and the number of threads. */
    private static final int UTIME = 11;

    private static final int STIME = 12;

    private static final int NUM_THREADS = 17;

    /** Reads the counters of a process. Throws if the process has exited. */
    public static ProcessUsage of(ChildProcess process) {
        return of(process.pid());
    }

    /** Reads the counters of the process with this ID. Throws if the process has exited. */
    public static ProcessUsage of(long pid) {
        Path directory = Path.of("/proc", Long.toString(pid));
        try {
            String stat = Files.readString(directory.resolve("stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            long ticks = Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME]);
            return new ProcessUsage(
                    Duration.ofMillis(ticks * 1_000 / TICKS_PER_SECOND),
                    kibibytes(directory, "VmRSS:"),
                    Integer.parseInt(fields[NUM_THREADS]));
        } catch (IOException e) {
            throw new UncheckedIOException("process " + pid + " has exited; see its log", e);
        }
    }

    /** Returns the most memory that has been resident since a running process started. */
    public static long peakResidentKib(ChildProcess process) {
        try {
            return kibibytes(Path.of("/proc", Long.toString(process.pid())), "VmHWM:");
        } catch (IOException e) {
            throw new UncheckedIOException("process " + process.pid() + " has exited; see its log", e);
        }
    }

    private static long kibibytes(Path directory, String field) throws IOException {
        return Files.readAllLines(directory.resolve("status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .sum();
    }

    /** Returns the sum of both usages. */
    public ProcessUsage plus(ProcessUsage other) {
        return new ProcessUsage(cpu.plus(other.cpu), residentKib + other.residentKib, threads + other.threads);
    }
}
