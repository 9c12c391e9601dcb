package dev.tepui.storage.group.consensus.raft;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the file of a Raft snapshot that is being received, in small steps. JRaft syncs only a complete file, which
 * would delay the fsyncs of all Raft logs on that disk for a tenth of a second.
 */
final class SnapshotWriteback {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriteback.class);
    private static final Duration PERIOD = Duration.ofMillis(50);

    private SnapshotWriteback() {}

    /** Syncs the newest file of a directory, which need not exist yet, until the copy has ended. */
    static void start(SnapshotCopier copier, Path directory) {
        Thread.ofPlatform().daemon().name("snapshot-writeback").start(() -> {
            Thread copying = Thread.startVirtualThread(() -> join(copier));
            try {
                while (!copying.join(PERIOD)) {
                    syncNewest(directory);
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

    private static void syncNewest(Path directory) {
        File[] files = directory.toFile().listFiles(File::isFile);
        if (files == null || files.length == 0) {
            return;
        }
        File newest = Collections.max(Arrays.asList(files), Comparator.comparingLong(File::lastModified));
        try (FileChannel channel = FileChannel.open(newest.toPath())) {
            channel.force(false);
        } catch (IOException e) {
            // The directory is renamed when the copy ends. Linux also reports a write error to JRaft's own sync.
            LOG.debug("cannot sync a part of a Raft snapshot file={} reason={}", newest, FailureText.of(e));
        }
    }
}
