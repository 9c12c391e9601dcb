package dev.tepui.e2e.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the disk of a process slow, hung or failing, through a preloaded library. Changes take effect immediately, and
 * outlast a restart of the process. Thread-safe.
 *
 * <p>{@link #setLatency}, {@link #hangSyncs} and {@link #hangReads} affect every sync, and every read of a RocksDB
 * table file as if there were no page cache. Calls wait in parallel and use no CPU, as on network block storage, and a
 * sequential read waits once per 256 KiB.
 *
 * <p>A {@link DiskFault} affects only selected files of the data directory, and does not affect memory-mapped I/O.
 */
public final class FaultyDisk {
    /** The offsets in {@code struct control} of {@code faulty-disk.c}. */
    private static final int SYNC_MICROS = 0;

    private static final int READ_MICROS = 4;
    private static final int ALL_CALLS = 8;
    private static final int FIRST_RULE = 16;

    /** The offsets in {@code struct rule}. */
    private static final int CALLS = 0;

    private static final int HANGS = 4;
    private static final int HITS = 8;
    private static final int FROM = 16;
    private static final int TO = 24;
    private static final int INODE = 32;
    private static final int PATTERN = 40;
    private static final int RULE_BYTES = 1024;

    private static final int RULES = 16;
    private static final int HUNG = -1;
    private static final int BLOCK_BYTES = 4096;

    private final Map<String, String> environment;
    private final ByteBuffer control;
    private final Path data;
    private final Injection[] active = new Injection[RULES];
    private int nextRule;

    /** A fault that has been injected. */
    public final class Injection {
        private final int number;
        private final ByteBuffer rule;

        private Injection(int number) {
            this.number = number;
            rule = control.slice(FIRST_RULE + number * RULE_BYTES, RULE_BYTES).order(ByteOrder.nativeOrder());
        }

        /** Whether a call has failed or hung because of this fault. Valid while the fault lasts. */
        public boolean wasMet() {
            VarHandle.acquireFence();
            return rule.getLong(HITS) > 0;
        }

        /** Ends this fault, if it still lasts. Hung calls then proceed. */
        public void end() {
            synchronized (FaultyDisk.this) {
                if (active[number] == this) {
                    active[number] = null;
                    rule.putInt(CALLS, 0);
                    publishCalls();
                }
            }
        }
    }

    private FaultyDisk(Map<String, String> environment, ByteBuffer control, Path data) {
        this.environment = environment;
        this.control = control;
        this.data = data;
    }

    /**
     * Creates a healthy disk.
     *
     * @param directory the directory for the library and its control file, created if it does not exist
     * @param data the data directory of the process, without symbolic links or wildcards in its path
     * @throws MissingToolException if gcc cannot compile the library
     */
    public static FaultyDisk create(Path directory, Path data) {
        Path library = directory.resolve("faulty-disk.so").toAbsolutePath();
        Path control = directory.resolve("control").toAbsolutePath();
        try {
            Files.createDirectories(directory);
            CSource.compile("faulty-disk.c", library, "-shared", "-fPIC");
            Files.write(control, new byte[FIRST_RULE + RULES * RULE_BYTES]);
            try (FileChannel file = FileChannel.open(control, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                return new FaultyDisk(
                        Map.of("LD_PRELOAD", library.toString(), "FAULTY_DISK", control.toString()),
                        file.map(FileChannel.MapMode.READ_WRITE, 0, file.size()).order(ByteOrder.nativeOrder()),
                        data.toAbsolutePath());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The environment variables that give a process this disk. */
    public Map<String, String> environment() {
        return environment;
    }

    /** Adds a latency to every sync and read, and ends a hang. */
    public void setLatency(Duration latency) {
        int micros = Math.toIntExact(TimeUnit.MICROSECONDS.convert(latency));
        control.putInt(SYNC_MICROS, micros).putInt(READ_MICROS, micros);
    }

    /** Blocks every sync until {@link #heal}. */
    public void hangSyncs() {
        control.putInt(SYNC_MICROS, HUNG);
    }

    /** Blocks every read until {@link #heal}. */
    public void hangReads() {
        control.putInt(READ_MICROS, HUNG);
    }

    /**
     * Injects a fault into the files that match a glob.
     *
     * @param glob relative to the data directory; {@code *} also matches slashes
     */
    public Injection inject(DiskFault fault, String glob) {
        return addRule(fault, glob, 0, 0, Long.MAX_VALUE);
    }

    /**
     * Injects a fault into the reads of the 4 KiB block that contains an offset. It follows the file through a rename,
     * and does not affect a new file of the same name. The file becomes executable, which marks it.
     */
    public Injection injectIntoBlock(DiskFault fault, Path file, long offset) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr--r--"));
        long from = offset - offset % BLOCK_BYTES;
        return addRule(fault, "*", (Long) Files.getAttribute(file, "unix:ino"), from, from + BLOCK_BYTES);
    }

    /** Whether the path still names a file that was passed to {@link #injectIntoBlock}. */
    public static boolean isMarked(Path file) {
        return Files.isExecutable(file);
    }

    private synchronized Injection addRule(DiskFault fault, String glob, long inode, long from, long to) {
        // Rules are reused as late as possible, because a call may still be reading one that has ended.
        int number = IntStream.range(nextRule, nextRule + RULES)
                .map(candidate -> candidate % RULES)
                .filter(candidate -> active[candidate] == null)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a disk can have at most " + RULES + " faults"));
        nextRule = number + 1;
        Injection injection = new Injection(number);
        injection.rule.putInt(HANGS, fault.hangs ? 1 : 0).putLong(HITS, 0);
        injection.rule.putLong(FROM, from).putLong(TO, to).putLong(INODE, inode);
        injection.rule.put(PATTERN, (data + "/" + glob + "\0").getBytes(StandardCharsets.UTF_8));
        VarHandle.releaseFence();
        injection.rule.putInt(CALLS, fault.calls);
        active[number] = injection;
        publishCalls();
        return injection;
    }

    private void publishCalls() {
        control.putInt(
                ALL_CALLS,
                injections().mapToInt(injection -> injection.rule.getInt(CALLS)).reduce(0, (a, b) -> a | b));
    }

    private Stream<Injection> injections() {
        return Stream.of(active).filter(Objects::nonNull);
    }

    /** Ends all faults. */
    public synchronized void heal() {
        setLatency(Duration.ZERO);
        injections().toList().forEach(Injection::end);
    }
}
