package dev.tepui.storage.archive.objectstore.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Files that are being written, in a directory of their own beside the buckets. What a process leaves there that dies
 * is removed a day later, when another writes its first file.
 */
final class TemporaryFiles {
    private static final String NAME = ".temporary";

    private final Path directory;
    private final AtomicBoolean tidied = new AtomicBoolean();

    TemporaryFiles(Path root) {
        directory = root.resolve(NAME);
    }

    /** Whether a file is one of them. */
    boolean has(Path file) {
        return file.startsWith(directory);
    }

    /** Writes a file; the disk has it on return. The caller moves it away, or deletes it. */
    Path write(byte[] content) throws IOException {
        makeDirectory(directory);

        Path file = directory.resolve(UUID.randomUUID().toString());
        boolean whole = false;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            if (!tidied.getAndSet(true)) {
                // The clock that set the other files' times is the file system's, which may differ from this member's.
                removeBefore(Files.getLastModifiedTime(file).toInstant().minus(1, ChronoUnit.DAYS));
            }
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
            whole = true;
        } finally {
            if (!whole) {
                Files.deleteIfExists(file);
            }
        }
        return file;
    }

    private void removeBefore(Instant old) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(old)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (NoSuchFileException byAnother) {
            // Another member tidies as well; what is left is not in the way.
            tidied.set(false);
        } catch (DirectoryIteratorException failure) {
            throw failure.getCause();
        }
    }

    /** Makes a directory, and those above it, so that they outlive a crash of the machine. */
    static void makeDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        makeDirectory(directory.getParent());
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException byAnother) {
            if (!Files.isDirectory(directory)) {
                throw byAnother;
            }
        }
        sync(directory.getParent());
    }

    /** A new name is durable when its directory is. */
    static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
