package dev.tepui.e2e.process;

import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * An ext4 file system on an emulated network block device. The device is a loop device on a file of
 * {@code cloud-volume.c}, so the journal, the page cache and read-ahead are real. Like Amazon EBS, it has no write
 * cache, and a request has at most 256 KiB. It starts without latency and limits. Needs root, and libfuse 3.
 */
public final class CloudVolume implements AutoCloseable {
    private static final long SIZE_BYTES = 100L << 30;
    private static final int SECTOR_BYTES = 512;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Map<String, String> QUEUE = Map.of(
            "write_cache", "write through", "max_sectors_kb", "256", "read_ahead_kb", "128", "nr_requests", "64");

    /** The latency of each request, and the rates that reads and writes share. A rate of 0 is unlimited. */
    public record Limits(Duration latency, long operationsPerSecond, long bytesPerSecond) {
        public static final Limits NONE = new Limits(Duration.ZERO, 0, 0);

        /** The baseline of the EBS volume type gp3. */
        public static final Limits GP3 = new Limits(Duration.ofMillis(1), 3_000, 125_000_000);
    }

    /** The completed requests of a device. */
    public record Usage(long reads, long writes, long bytes) {
        public Usage minus(Usage earlier) {
            return new Usage(reads - earlier.reads, writes - earlier.writes, bytes - earlier.bytes);
        }

        public Usage plus(Usage other) {
            return new Usage(reads + other.reads, writes + other.writes, bytes + other.bytes);
        }
    }

    private final Path directory;
    private final ByteBuffer control;
    private ChildProcess server;
    private Path device;
    private boolean isMounted;

    private CloudVolume(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        Path file = Files.write(directory.resolve("control"), new byte[3 * Long.BYTES]);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            control = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size())
                    .order(ByteOrder.nativeOrder());
        }
    }

    /**
     * Creates and mounts a volume of 100 GiB, whose sparse image is in the directory.
     *
     * @throws MissingPrerequisiteException if a tool or a permission is missing
     */
    public static CloudVolume create(Path directory) throws IOException {
        CloudVolume volume = new CloudVolume(directory);
        try {
            volume.serve();
            volume.attach();
            return volume;
        } catch (IOException | RuntimeException e) {
            volume.close();
            throw e;
        }
    }

    private void serve() throws IOException {
        CSource.compile("cloud-volume.c", directory.resolve("server"), "-I/usr/include/fuse3", "-lfuse3");
        try (RandomAccessFile image = new RandomAccessFile(pathOf("image"), "rw")) {
            image.setLength(SIZE_BYTES);
        }
        // Otherwise the kernel would zero the inode tables in the background.
        SystemTool.run("mkfs.ext4", "-q", "-m0", "-Tlargefile", "-Eassume_storage_prezeroed=1", pathOf("image"));
        Path served = Files.createFile(directory.resolve("served"));
        server = ChildProcess.start(
                List.of(pathOf("server"), pathOf("image"), pathOf("control"), served.toString()),
                Map.of(),
                directory,
                directory.resolve("server.log"));
        server.awaitUntil("the image is served", () -> served.toFile().length() == SIZE_BYTES, PATIENCE);
    }

    private void attach() throws IOException {
        device = Path.of(SystemTool.runWithInput(
                        "", "losetup", "--find", "--show", "--direct-io=on", "--sector-size=4096", pathOf("served"))
                .strip());
        for (Map.Entry<String, String> setting : QUEUE.entrySet()) {
            Files.writeString(sysfs().resolve("queue").resolve(setting.getKey()), setting.getValue());
        }
        Files.createDirectories(root());
        remount();
    }

    private String pathOf(String name) {
        return directory.resolve(name).toString();
    }

    private Path sysfs() {
        return Path.of("/sys/block").resolve(device.getFileName());
    }

    /** The mount point. */
    public Path root() {
        return directory.resolve("mounted");
    }

    /** Empties the volume's page cache. No file may be open. */
    public void remount() {
        unmount();
        SystemTool.run("mount", "-o", "discard", device.toString(), root().toString());
        isMounted = true;
    }

    private void unmount() {
        if (isMounted) {
            SystemTool.run("umount", root().toString());
            isMounted = false;
        }
    }

    /** Takes effect at once. */
    public void limit(Limits limits) {
        control.asLongBuffer()
                .put(limits.latency().toNanos())
                .put(limits.operationsPerSecond())
                .put(limits.bytesPerSecond());
    }

    public Usage usage() throws IOException {
        long[] fields = Arrays.stream(
                        Files.readString(sysfs().resolve("stat")).strip().split(" +"))
                .mapToLong(Long::parseLong)
                .toArray();
        return new Usage(fields[0], fields[4], (fields[2] + fields[6]) * SECTOR_BYTES);
    }

    /** Deletes the volume with its data. No file may be open. */
    @Override
    public void close() throws IOException {
        limit(Limits.NONE);
        unmount();
        if (device != null) {
            SystemTool.run("losetup", "--detach", device.toString());
        }
        if (server != null) {
            server.stop(PATIENCE);
        }
        Files.deleteIfExists(directory.resolve("image"));
    }
}
