package dev.tepui.storage.task;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Operations on directories and small files whose result survives a power failure. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Creates a directory and its parents, unless they exist. */
    public static void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        createDirectories(directory.toAbsolutePath().getParent());
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException concurrent) {
            if (!Files.isDirectory(directory)) {
                throw concurrent;
            }
        }
        syncParent(directory);
    }

    /** Creates or overwrites a file. A crash during the call may leave a part of the content. */
    public static void write(Path file, byte[] content) throws IOException {
        writeContent(file, content);
        syncParent(file);
    }

    /** Creates or replaces a file atomically. A crash during the call may leave a file with the suffix ".new". */
    public static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        writeContent(temporary, content);
        rename(temporary, file);
    }

    /** Renames a synced file atomically, and replaces the target if it exists. */
    public static void rename(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        syncParent(target);
    }

    /** Makes the creation and deletion of a directory's entries durable. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel entries = FileChannel.open(directory, StandardOpenOption.READ)) {
            entries.force(true);
        }
    }

    private static void syncParent(Path file) throws IOException {
        syncDirectory(file.toAbsolutePath().getParent());
    }

    /** Writes at the channel's position, and syncs the file. */
    public static void write(FileChannel file, byte[] content) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(content);
        while (rest.hasRemaining()) {
            file.write(rest);
        }
        file.force(true);
    }

    /** Writes and syncs a file, but not its directory, for a caller that renames either afterwards. */
    public static void writeContent(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            write(channel, content);
        }
    }
}
