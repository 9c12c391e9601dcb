package dev.tepui.storage.group.consensus.raft.snapshot;

import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import dev.tepui.storage.group.store.FailureText;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accompanies the download of a Raft snapshot.
 *
 * <ul>
 *   <li>It syncs the current file in small steps. JRaft syncs only a complete file, which would delay the fsyncs of all
 *       Raft logs on that disk for a tenth of a second.
 *   <li>It reports each complete file, which can then be verified from the page cache while the next one arrives.
 *   <li>It ends the download at the first failure. JRaft would try each remaining file for two seconds.
 * </ul>
 */
final class DownloadWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DownloadWatch.class);
    private static final Duration PERIOD = Duration.ofMillis(50);

    private final Path directory;
    private final Consumer<Path> received;

    /** Null before the first file. */
    private File current;

    private DownloadWatch(Path directory, Consumer<Path> received) {
        this.directory = directory;
        this.received = received;
    }

    /** Runs until the copy has ended. The directory need not exist yet. */
    static void start(SnapshotCopier copier, Path directory, Consumer<Path> received) {
        DownloadWatch watch = new DownloadWatch(directory, received);
        Thread.ofPlatform().daemon().name("snapshot-download").start(() -> {
            Thread copying = Thread.startVirtualThread(() -> join(copier));
            try {
                while (!copying.join(PERIOD)) {
                    if (copier.isOk()) {
                        watch.poll();
                    } else {
                        copier.cancel();
                    }
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static void join(SnapshotCopier copier) {
        try {
            copier.join();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Misses the files that arrive between two polls, which are small. */
    private void poll() {
        File[] files = directory.toFile().listFiles(File::isFile);
        if (files == null || files.length == 0) {
            return;
        }
        File newest = Collections.max(Arrays.asList(files), Comparator.comparingLong(File::lastModified));
        if (current != null && !current.equals(newest)) {
            received.accept(current.toPath());
        }
        current = newest;
        try (FileChannel channel = FileChannel.open(newest.toPath())) {
            channel.force(false);
        } catch (IOException e) {
            // The directory is renamed when the copy ends. Linux also reports a write error to JRaft's own sync.
            LOG.debug("cannot sync a part of a Raft snapshot file={} reason={}", newest, FailureText.of(e));
        }
    }
}
