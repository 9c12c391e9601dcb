package dev.tepui.storage.node;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the files in the data directory. The usage of the file system does not show their size, because a volume may
 * be a directory of a shared disk. It polls, because a listing may wait for the disk.
 */
final class OwnFilesMeter {
    private static final Logger LOG = LoggerFactory.getLogger(OwnFilesMeter.class);
    private static final long PERIOD_MILLIS = 5_000;

    private final Path directory;
    private volatile OptionalLong latest = OptionalLong.empty();

    OwnFilesMeter(Path directory) {
        this.directory = directory;
    }

    PeriodicTask task(Scheduler scheduler) {
        Executor thread =
                task -> scheduler.machine().newThread("file-meter", task).start();
        return new PeriodicTask(
                "file-measuring", PERIOD_MILLIS, scheduler, () -> CompletableFuture.runAsync(this::measure, thread));
    }

    /** Keeps the last size after an I/O error, which the disk's own monitor reports. */
    void measure() {
        Sum sum = new Sum();
        try {
            Files.walkFileTree(directory.toRealPath(), sum);
            latest = OptionalLong.of(sum.bytes);
        } catch (IOException unreadable) {
            LOG.debug("cannot measure the data directory reason={}", FailureText.of(unreadable));
        }
    }

    /** The size in bytes; empty until the first measurement. */
    OptionalLong latest() {
        return latest;
    }

    /** Counts a file with several hard links once. */
    private static final class Sum extends SimpleFileVisitor<Path> {
        private final Set<Object> seen = new HashSet<>();
        private long bytes;

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && (attributes.fileKey() == null || seen.add(attributes.fileKey()))) {
                bytes += attributes.size();
            }
            return FileVisitResult.CONTINUE;
        }

        /** Compactions delete files at any time, and only root may read {@code lost+found}. */
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException || failure instanceof AccessDeniedException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }
    }
}
