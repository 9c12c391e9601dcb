package dev.tepui.storage.objectstore.directory;

import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Manages files that are being written, in a separate directory next to the buckets. Files left by a crashed process
 * are deleted once they are a day old, when another process writes its first file.
 */
final class TemporaryFiles {
    private static final String NAME = ".temporary";

    private final Path directory;
    private final AtomicBoolean cleanedUp = new AtomicBoolean();

    TemporaryFiles(Path root) {
        directory = root.resolve(NAME);
    }

    /** Returns whether the path is inside the temporary directory. */
    boolean has(Path file) {
        return file.startsWith(directory);
    }

    /** Writes and syncs a temporary file. The caller moves or deletes it. */
    Path write(byte[] content) throws IOException {
        DurableFiles.createDirectories(directory);
        Path file = directory.resolve(UUID.randomUUID().toString());
        boolean whole = false;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            if (!cleanedUp.getAndSet(true)) {
                // Use the file system's clock, which set the other files' times and may differ from this member's.
                removeBefore(Files.getLastModifiedTime(file).toInstant().minus(1, ChronoUnit.DAYS));
            }
            DurableFiles.write(channel, content);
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
            // Another member is cleaning up too; any remaining files are harmless.
            cleanedUp.set(false);
        } catch (DirectoryIteratorException failure) {
            throw failure.getCause();
        }
    }
}
