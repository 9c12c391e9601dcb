package dev.tepui.storage.node;

import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns freed native memory to the operating system when the process nears its memory limit. Blocks of mixed sizes
 * fragment glibc's heap, which can then reach twice the size of the block cache before the JVM's periodic trim.
 */
final class NativeHeapTrimmer {
    private static final Logger LOG = LoggerFactory.getLogger(NativeHeapTrimmer.class);
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");
    private static final long CHECK_MILLIS = 500;

    /** A trim blocks allocations, so memory that is really in use must not cause one at every check. */
    private static final long GROWTH_MIN_BYTES = 16L << 20;

    private final long thresholdBytes;
    private final LongSupplier residentBytes;
    private final Runnable trim;
    private long lowestSinceTrimBytes;

    NativeHeapTrimmer(long limitBytes, LongSupplier residentBytes, Runnable trim) {
        this.thresholdBytes = limitBytes - MemoryBudget.REST_BYTES;
        this.residentBytes = residentBytes;
        this.trim = trim;
    }

    /** Returns the task for this process; empty on other systems than Linux. */
    static Optional<PeriodicTask> task(long limitBytes, Scheduler scheduler) {
        if (!Files.isReadable(STATUS)) {
            return Optional.empty();
        }
        NativeHeapTrimmer trimmer =
                new NativeHeapTrimmer(limitBytes, NativeHeapTrimmer::readResidentBytes, NativeHeapTrimmer::trimHeap);
        Executor thread = scheduler.machine().waitingThreads("heap-trimmer");
        return Optional.of(
                new PeriodicTask("native-heap-trimming", CHECK_MILLIS, scheduler, () -> trimmer.check(thread)));
    }

    /** Call again only after the result has completed. */
    CompletionStage<Void> check(Executor thread) {
        long before = residentBytes.getAsLong();
        lowestSinceTrimBytes = Math.min(lowestSinceTrimBytes, before);
        return before > thresholdBytes && before - lowestSinceTrimBytes >= GROWTH_MIN_BYTES
                ? CompletableFuture.runAsync(() -> trimFrom(before), thread)
                : CompletableFuture.completedFuture(null);
    }

    private void trimFrom(long before) {
        trim.run();
        lowestSinceTrimBytes = residentBytes.getAsLong();
        LOG.info(
                "trimmed the native heap near the memory limit beforeMib={} afterMib={}",
                before >> 20,
                lowestSinceTrimBytes >> 20);
    }

    static long readResidentBytes() {
        try {
            String status = Files.readString(STATUS, StandardCharsets.ISO_8859_1);
            return Long.parseLong(RESIDENT.matcher(status)
                            .results()
                            .findFirst()
                            .orElseThrow()
                            .group(1))
                    << 10;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the JVM's report. */
    static String trimHeap() {
        try {
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            return (String)
                    ManagementFactory.getPlatformMBeanServer().invoke(commands, "systemTrimNativeHeap", null, null);
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }
}
