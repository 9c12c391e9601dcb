package dev.tepui.storage.process;

import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A small in-memory file system for disk-full tests. Requires permission to mount. */
public final class SmallDisk implements AutoCloseable {
    /** The mount point. */
    public final Path root;

    private SmallDisk(Path root) {
        this.root = root;
    }

    /** Mounts the file system, or skips the test if mounting is not permitted. */
    public static SmallDisk mount(Path root, int mebibytes) throws IOException, InterruptedException {
        Files.createDirectories(root);
        TestEnvironment.assumeSupported(
                run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", root.toString()),
                "cannot mount a tmpfs");
        return new SmallDisk(root);
    }

    public void resize(int mebibytes) throws IOException, InterruptedException {
        if (!run("mount", "-o", "remount,size=" + mebibytes + "m", root.toString())) {
            throw new IOException("cannot resize " + root);
        }
    }

    /** Writes a filler file that leaves about {@code spareBytes} free. */
    void fillUpTo(long spareBytes) throws IOException {
        Path filler = root.resolve("filler");
        byte[] block = new byte[4096];
        try (OutputStream out =
                Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING)) {
            while (root.toFile().getUsableSpace() > 0) {
                out.write(block);
            }
        } catch (IOException full) {
            if (root.toFile().getUsableSpace() > 0) {
                throw full;
            }
        }
        try (FileChannel file = FileChannel.open(filler, StandardOpenOption.WRITE)) {
            file.truncate(Math.max(0, file.size() - spareBytes));
        }
    }

    /** Like {@link #fillUpTo}, but never takes more, so that a node can keep running. */
    void fillDownTo(long spareBytes) throws IOException {
        try (OutputStream out =
                Files.newOutputStream(root.resolve("filler"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (root.toFile().getUsableSpace() > spareBytes) {
                out.write(new byte[64 << 10]);
            }
        }
    }

    /** Frees the space that {@link #fillUpTo} took. */
    void free() throws IOException {
        Files.deleteIfExists(root.resolve("filler"));
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Unmounts lazily, because a process that has just been killed may still hold a file. */
    @Override
    public void close() throws IOException {
        try {
            run("umount", "-l", root.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
