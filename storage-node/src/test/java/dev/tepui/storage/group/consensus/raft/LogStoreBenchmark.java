package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.sun.management.OperatingSystemMXBean;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.log.GroupLogStorage;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.group.consensus.raft.log.SyncedPositions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Measures the write amplification of the log store. Groups append batches of ten entries of 1 KiB at a steady rate,
 * and purge as members do: up to the last but one purge. Arguments: {@code <directory> <MiB of log> <MiB a second>};
 * without any, a temporary directory, 512 and 10.
 */
public final class LogStoreBenchmark {
    private static final int GROUPS = 3;
    private static final int BATCH = 10;
    private static final int ENTRY_BYTES = 1024;
    private static final double MIB = 1 << 20;

    private LogStoreBenchmark() {}

    public static void main(String[] args) throws Exception {
        Path directory = args.length > 0 ? Path.of(args[0]) : Files.createTempDirectory("log-store");
        int mib = args.length > 1 ? Integer.parseInt(args[1]) : 512;
        int rate = args.length > 2 ? Integer.parseInt(args[2]) : 10;
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        try (LogStore store = LogStore.open(directory, SyncedPositions.currentBootId(), null);
                ScheduledExecutorService purging = Executors.newSingleThreadScheduledExecutor();
                ExecutorService threads = Executors.newFixedThreadPool(GROUPS + 1)) {
            int purgeSeconds = Math.max(1, 50 / rate);
            purging.scheduleWithFixedDelay(
                    () -> {
                        long before = System.nanoTime();
                        store.dropPurged();
                        System.out.printf("dropping took %.0f ms%n", (System.nanoTime() - before) / 1e6);
                    },
                    purgeSeconds,
                    purgeSeconds,
                    TimeUnit.SECONDS);
            List<Callable<long[]>> groups = new ArrayList<>();
            groups.add(() -> append(store, GROUPS, Math.max(1, mib / 200), rate / 200.0));
            for (int group = 0; group < GROUPS; group++) {
                int number = group;
                groups.add(() -> append(store, number, mib / GROUPS, rate / (double) GROUPS));
            }
            List<Long> nanos = new ArrayList<>();
            for (Future<long[]> each : threads.invokeAll(groups)) {
                Arrays.stream(each.get()).forEach(nanos::add);
            }
            nanos.sort(null);
            System.out.printf(
                    "append ms: p50 %.2f p99 %.2f p99.9 %.2f longest %.2f; CPU s %.1f%n",
                    nanos.get(nanos.size() / 2) / 1e6,
                    nanos.get(nanos.size() * 99 / 100) / 1e6,
                    nanos.get((int) (nanos.size() * 0.999)) / 1e6,
                    nanos.getLast() / 1e6,
                    system.getProcessCpuTime() / 1e9);
            purging.shutdownNow();
            store.writtenBytes()
                    .forEach((what, bytes) -> System.out.printf(
                            "%-20s %7.1f MiB, %.2f of the log%n", what, bytes / MIB, bytes / MIB / mib));
        }
        System.out.printf("on disk at the end: %.1f MiB%n", size(directory) / MIB);
        long before = System.nanoTime();
        LogStore.open(directory, SyncedPositions.currentBootId(), null).close();
        System.out.printf("opening takes %.0f ms%n", (System.nanoTime() - before) / 1e6);
    }

    /** Returns how long each batch took. */
    private static long[] append(LogStore store, int group, int mib, double mibPerSecond) {
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        GroupLogStorage log = new GroupLogStorage(store, group);
        log.init(options);
        byte[] data = new byte[ENTRY_BYTES];
        new Random(group).nextBytes(data);
        int batches = (int) (mib * MIB / BATCH / ENTRY_BYTES);
        long each = (long) (1e9 * BATCH * ENTRY_BYTES / (mibPerSecond * MIB));
        long purgeEvery = RaftSettings.of(Path.of(""), "", "", 0).purgeBytes() / ENTRY_BYTES;
        long last = log.getLastLogIndex();
        long saved = last;
        long start = System.nanoTime();
        long[] took = new long[batches];
        for (int i = 0; i < batches; i++) {
            LockSupport.parkNanos(start + i * each - System.nanoTime());
            List<LogEntry> entries = new ArrayList<>();
            for (int j = 0; j < BATCH; j++) {
                LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
                entry.setId(new LogId(++last, 1));
                entry.setData(ByteBuffer.wrap(data));
                entries.add(entry);
            }
            long before = System.nanoTime();
            log.appendEntries(entries);
            took[i] = System.nanoTime() - before;
            if (last - saved >= purgeEvery) {
                log.truncatePrefix(saved + 1);
                saved = last;
            }
        }
        return took;
    }

    private static long size(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
