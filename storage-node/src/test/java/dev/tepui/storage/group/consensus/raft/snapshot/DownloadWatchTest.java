package dev.tepui.storage.group.consensus.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class DownloadWatchTest {
    @TempDir
    Path directory;

    @Test
    void shouldCancelADownloadOnceAFileHasFailed() {
        EndlessCopier copier = new EndlessCopier();
        DownloadWatch.start(copier, directory, file -> {});

        copier.setError(RaftError.ENOENT, "the leader has aborted the export");

        assertThat(copier.cancelled).succeedsWithin(Pool.PATIENCE);
    }

    @Test
    void shouldReportAFileWhenTheNextOneBegins() {
        EndlessCopier copier = new EndlessCopier();
        List<Path> received = new CopyOnWriteArrayList<>();
        List<Path> files = new CopyOnWriteArrayList<>();
        DownloadWatch.start(copier, directory, received::add);

        await().atMost(Pool.PATIENCE).until(() -> {
            files.add(Files.createFile(directory.resolve("file-" + files.size())));
            return !received.isEmpty();
        });
        copier.cancel();

        assertThat(files.subList(0, files.size() - 1)).contains(received.getFirst());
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
