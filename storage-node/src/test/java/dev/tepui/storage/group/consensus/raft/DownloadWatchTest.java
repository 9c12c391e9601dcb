package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadWatchTest {
    @TempDir
    Path directory;

    @Test
    void shouldCancelADownloadOnceAFileHasFailed() {
        EndlessCopier copier = new EndlessCopier();
        DownloadWatch.start(copier, directory);

        copier.setError(RaftError.ENOENT, "the leader has aborted the export");

        assertThat(copier.cancelled).succeedsWithin(Pool.PATIENCE);
    }

    private static final class EndlessCopier extends SnapshotCopier {
        private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

        @Override
        public void cancel() {
            cancelled.complete(null);
        }

        @Override
        public void join() {
            cancelled.join();
        }

        @Override
        public void start() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SnapshotReader getReader() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            cancel();
        }
    }
}
