package dev.tepui.e2e.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Makes the disk of a process slow or hung, through a preloaded library. It affects every sync, and every read of a
 * RocksDB table file as if there were no page cache. Calls wait in parallel and use no CPU, as on network block
 * storage, and a sequential read waits once per 256 KiB. Changes take effect immediately, and outlast a restart of the
 * process.
 */
public final class FaultyDisk {
    /** The fields of {@code struct delays} in {@code faulty-disk.c}. */
    private static final int SYNC_MICROS = 0;

    private static final int READ_MICROS = 1;
    private static final int HUNG = -1;

    private final Map<String, String> environment;
    private final IntBuffer delays;

    private FaultyDisk(Map<String, String> environment, IntBuffer delays) {
        this.environment = environment;
        this.delays = delays;
    }

    /**
     * Creates a healthy disk.
     *
     * @param directory the directory for the library and its control file, created if it does not exist
     * @throws MissingToolException if gcc cannot compile the library
     */
    public static FaultyDisk create(Path directory) {
        Path library = directory.resolve("faulty-disk.so").toAbsolutePath();
        Path control = directory.resolve("delays").toAbsolutePath();
        try {
            Files.createDirectories(directory);
            compile(library);
            Files.write(control, new byte[2 * Integer.BYTES]);
            try (FileChannel file = FileChannel.open(control, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                return new FaultyDisk(
                        Map.of("LD_PRELOAD", library.toString(), "FAULTY_DISK", control.toString()),
                        file.map(FileChannel.MapMode.READ_WRITE, 0, file.size())
                                .order(ByteOrder.nativeOrder())
                                .asIntBuffer());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void compile(Path library) throws IOException {
        try (InputStream resource = FaultyDisk.class.getResourceAsStream("faulty-disk.c")) {
            String source = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
            SystemTool.runWithInput(source, "gcc", "-O2", "-shared", "-fPIC", "-o", library.toString(), "-xc", "-");
        } catch (MissingPrerequisiteException e) {
            throw new MissingToolException("cannot compile faulty-disk.c: " + e.getMessage(), e);
        }
    }

    /** The environment variables that give a process this disk. */
    public Map<String, String> environment() {
        return environment;
    }

    /** Like {@link #environment()}, for another database whose table files have this text in their paths. */
    public Map<String, String> environment(String tablePaths) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("FAULTY_DISK_TABLES", tablePaths);
        return all;
    }

    /** Adds a latency to every sync and read, and ends a hang. */
    public void setLatency(Duration latency) {
        int micros = Math.toIntExact(TimeUnit.MICROSECONDS.convert(latency));
        delays.put(SYNC_MICROS, micros).put(READ_MICROS, micros);
    }

    /** Blocks every sync until {@link #heal}. */
    public void hangSyncs() {
        delays.put(SYNC_MICROS, HUNG);
    }

    /** Blocks every read until {@link #heal}. */
    public void hangReads() {
        delays.put(READ_MICROS, HUNG);
    }

    /** Ends all faults. */
    public void heal() {
        setLatency(Duration.ZERO);
    }
}
