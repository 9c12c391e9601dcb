package dev.tepui.e2e.kube.kubelet;

import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.e2e.process.SystemTool;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.FileUtils;

/**
 * Mounts size-limited tmpfs file systems on directories, so that tests can fill a volume. Requires permission to mount.
 * Mounts carry the cluster's name, so the next cluster with that name removes the mounts that a killed cluster left
 * behind. Not thread-safe.
 */
public final class SmallVolumes implements AutoCloseable {

    private static final String FILLER = "filler";
    private static final int BLOCK_BYTES = 4096;

    private final String name;
    private final Set<Path> mounted = new LinkedHashSet<>();

    /** @param name the name of the cluster */
    public SmallVolumes(String name) {
        this.name = name;
        unmountLeftovers();
    }

    /**
     * Mounts a dedicated file system on a directory and preserves its contents.
     *
     * @param directory a directory that is not in use
     * @param mebibytes the free space in addition to the current contents
     * @throws MissingPrerequisiteException if mounting is not permitted on this machine
     */
    void mount(Path directory, int mebibytes) {
        mountOfSize(directory, FileUtils.sizeOfDirectory(directory.toFile()) + ((long) mebibytes << 20));
    }

    /** Like {@link #mount}, but with a total size in bytes. */
    public void mountOfSize(Path directory, long bytes) {
        Path before = aside(directory);
        move(directory, before);
        try {
            SystemTool.run("mount", "-t", "tmpfs", "-o", "size=" + bytes + ",mode=755", name, directory.toString());
        } catch (MissingPrerequisiteException e) {
            moveBack(before, directory);
            throw new MissingPrerequisiteException("cannot mount a size-limited volume: " + e.getMessage());
        }
        mounted.add(directory);
        copy(before, directory);
        DirectoryTree.delete(before);
    }

    /** Resizes the file system of a directory online. Does nothing if the directory has no dedicated file system. */
    public void resize(Path directory, long bytes) {
        if (isMounted(directory)) {
            SystemTool.run("mount", "-o", "remount,size=" + bytes, directory.toString());
        }
    }

    /** Whether the directory has a file system of its own. */
    public boolean isMounted(Path directory) {
        return mounted.contains(directory);
    }

    /** Undoes {@link #mount} and preserves the contents. The directory must not be in use. */
    void unmount(Path directory) {
        if (!isMounted(directory)) {
            return;
        }
        free(directory);
        Path copy = aside(directory);
        createDirectories(copy);
        copy(directory, copy);
        SystemTool.run("umount", directory.toString());
        mounted.remove(directory);
        moveBack(copy, directory);
    }

    /**
     * Writes a filler file that leaves only {@code spareBytes} free. Call it again after another process has freed
     * space.
     */
    public void fill(Path directory, long spareBytes) {
        if (!isMounted(directory)) {
            throw new IllegalStateException(directory + " is not a separate file system");
        }
        byte[] block = new byte[BLOCK_BYTES];
        try (OutputStream out = Files.newOutputStream(
                directory.resolve(FILLER), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (directory.toFile().getUsableSpace() > spareBytes) {
                out.write(block);
            }
        } catch (IOException e) {
            if (directory.toFile().getUsableSpace() > 0) {
                throw new UncheckedIOException("cannot fill " + directory, e);
            }
        }
    }

    /** Frees the space that {@link #fill} used. */
    public void free(Path directory) {
        try {
            Files.deleteIfExists(directory.resolve(FILLER));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Undoes every {@link #mount} that has not been undone. */
    @Override
    public void close() {
        List.copyOf(mounted).forEach(this::unmount);
    }

    private void unmountLeftovers() {
        try {
            Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                    .map(line -> line.split(" "))
                    .filter(fields -> fields[0].equals(name) && fields[2].equals("tmpfs"))
                    .forEach(fields -> SystemTool.run("umount", "-l", fields[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path aside(Path directory) {
        return directory.resolveSibling(directory.getFileName() + ".aside");
    }

    private static void copy(Path from, Path to) {
        SystemTool.run("cp", "-a", from + "/.", to.toString());
    }

    /** Renames a directory and leaves an empty one in its place. */
    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        createDirectories(from);
    }

    /** Replaces an empty directory. */
    private static void moveBack(Path from, Path to) {
        try {
            Files.delete(to);
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void createDirectories(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
