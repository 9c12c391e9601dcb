package dev.tepui.cli.serve;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The directory of a server without {@code --data}. The server locks a file in it for as long as it runs, so a later
 * server can recognize and delete the directory of one that was killed.
 */
final class TemporaryDirectory implements AutoCloseable {
    private static final String PREFIX = "tepui-serve-";
    private static final String LOCK = "lock";

    private final Path directory;
    private final FileChannel lock;

    private TemporaryDirectory(Path directory, FileChannel lock) {
        this.directory = directory;
        this.lock = lock;
    }

    /** Creates a directory in {@code TMPDIR}, or else in the JVM's temporary directory. */
    static TemporaryDirectory create() throws IOException {
        Path parent = Path.of(Optional.ofNullable(System.getenv("TMPDIR"))
                .filter(value -> !value.isBlank())
                .orElseGet(() -> System.getProperty("java.io.tmpdir")));
        Path directory = Files.createTempDirectory(parent, PREFIX);
        // The file gets its name only when it is locked, so that no other server takes this one for dead.
        Path unnamed = directory.resolve(LOCK + ".new");
        FileChannel lock = FileChannel.open(unnamed, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        Files.move(unnamed, directory.resolve(LOCK));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path other : all) {
                if (!other.equals(directory)) {
                    deleteIfAbandoned(other, directory);
                }
            }
        }
        return new TemporaryDirectory(directory, lock);
    }

    private static void deleteIfAbandoned(Path other, Path own) {
        try {
            if (!Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
                return;
            }
            try (FileChannel file = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
                if (file.tryLock() != null) {
                    DirectoryTrees.delete(other);
                }
            }
        } catch (NoSuchFileException startingOrStopping) {
            // Its server has not named the lock file yet, or the directory has just been deleted.
        } catch (IOException | UncheckedIOException e) {
            ServerProcess.report("cannot delete the directory of a killed server: " + FailureText.of(e));
        }
    }

    Path data() {
        return directory.resolve("data");
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            DirectoryTrees.delete(directory);
        }
    }
}
