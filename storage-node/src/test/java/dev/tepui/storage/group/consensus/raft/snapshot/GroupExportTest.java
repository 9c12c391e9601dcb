package dev.tepui.storage.group.consensus.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import dev.tepui.storage.group.consensus.StateExport;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.raft.replica.JRaftStateMachine;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.task.Pacer;
import dev.tepui.testing.IntegrationTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A follower that requests a failed export must get "no such export". As long as it gets retry responses, the leader
 * waits for it and does not purge its log.
 */
@Timeout(10)
@IntegrationTest
class GroupExportTest {
    private static final int PIECE_BYTES = 128 << 10;
    private static final long RESERVE_BYTES = 1_000;
    private static final String FIRST = SavedPosition.STATE + "/first";
    private static final String SECOND = SavedPosition.STATE + "/second";
    private static final SnapshotMeta META = SnapshotMeta.newBuilder()
            .setLastIncludedIndex(1)
            .setLastIncludedTerm(1)
            .build();

    @TempDir
    Path directory;

    private final Exporting state = new Exporting();
    private final AtomicLong freeBytes = new AtomicLong(RESERVE_BYTES);
    private JRaftStateMachine machine;

    @Test
    void shouldAskTheFollowerToRetryWhileItIsWritten() throws Exception {
        List<Runnable> tasks = new ArrayList<>();
        GroupExport export = export(tasks::add);
        ByteBufferCollector buffer = ByteBufferCollector.allocate();

        assertThatThrownBy(() -> export.readFile(buffer, Snapshot.JRAFT_SNAPSHOT_META_FILE, 0, 100))
                .isInstanceOf(RetryAgainException.class);
        tasks.removeFirst().run();
        export.readFile(buffer, Snapshot.JRAFT_SNAPSHOT_META_FILE, 0, 100);

        assertThat(buffer.getBuffer().position()).isPositive();
        assertThat(tasks).as("a repeated request writes nothing").isEmpty();
        export.close();
        tasks.removeFirst().run();
        expectNothingLeft(export);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, PIECE_BYTES - 1, PIECE_BYTES, PIECE_BYTES + 1, 2 * PIECE_BYTES})
    void shouldSendAFileInWholePieces(int size) throws IOException {
        state.content = new byte[size];
        new Random(size).nextBytes(state.content);
        GroupExport export = export(Runnable::run);

        ByteArrayOutputStream received = new ByteArrayOutputStream();
        GetFileResponse piece;
        do {
            piece = (GetFileResponse) fetch(export, FIRST, received.size());
            assertThat(piece.getData().size()).isEqualTo(Math.min(PIECE_BYTES, size - received.size()));
            piece.getData().writeTo(received);
        } while (!piece.getEof());

        assertThat(received.toByteArray()).isEqualTo(state.content);
        export.close();
        expectNothingLeft(export);
    }

    @Test
    void shouldSendAFileWhileItIsWrittenButItsEndOnlyAfterwards() {
        state.content = new byte[2 * PIECE_BYTES];
        state.written = new CompletableFuture<>();
        GroupExport export = export(Thread.ofVirtual()::start);

        assertThat(((GetFileResponse) fetch(export, FIRST, 0)).getEof()).isFalse();
        assertThatThrownBy(() -> export.readFile(ByteBufferCollector.allocate(), FIRST, PIECE_BYTES, PIECE_BYTES))
                .isInstanceOf(RetryAgainException.class);
        state.written.complete(null);
        assertThat(((GetFileResponse) fetch(export, FIRST, PIECE_BYTES)).getEof())
                .isTrue();

        export.close();
        await().until(() -> Files.notExists(directory.resolve("export")));
    }

    @Test
    void shouldKeepOnlyOneFileOnDisk() {
        GroupExport export = export(Runnable::run);

        fetch(export, FIRST, 0);
        fetch(export, SECOND, 0);

        assertThat(directory.resolve("export").resolve(FIRST)).doesNotExist();
        assertThat(directory.resolve("export").resolve(SECOND)).exists();
        export.close();
    }

    @Test
    void shouldTakeNoSnapshotForAFollowerThatRequestsNoFile() {
        GroupExport export = export(Runnable::run);

        export.close();
        request(export);

        expectNothingLeft(export);
        assertThat(state.snapshots).isZero();
    }

    @Test
    void shouldBeWithdrawnWhenWritingThrowsAnException() {
        state.failure = new IllegalStateException("disk full");
        GroupExport export = export(Runnable::run);

        request(export);

        expectNothingLeft(export);
    }

    @Test
    void shouldBeWithdrawnWhenWritingThrowsAnError() {
        state.failure = new NoClassDefFoundError("compressor");
        GroupExport export = export(Runnable::run);

        request(export);

        expectNothingLeft(export);
    }

    @Test
    void shouldBeWithdrawnWhenNoThreadCanWriteIt() {
        GroupExport export = export(task -> {
            throw new RejectedExecutionException("stopping");
        });

        request(export);

        expectNothingLeft(export);
    }

    /** JRaft stops the replica of a follower that gets an I/O error from its leader. */
    @Test
    void shouldNotPassItsOwnReadErrorToTheFollower() throws IOException {
        GroupExport export = export(Runnable::run);
        fetch(export, FIRST, 0);
        Files.delete(directory.resolve("export").resolve(FIRST));

        ErrorResponse response = (ErrorResponse) fetch(export, FIRST, 0);

        assertThat(response.getErrorCode()).isEqualTo(RaftError.EAGAIN.getNumber());
        expectNothingLeft(export);
    }

    @Test
    void shouldEndWhenTheFollowerStopsRequestingFiles() {
        GroupExport export = export(Runnable::run);
        fetch(export, FIRST, 0);

        export.enforceLimits(Utils.monotonicMs() + StateExport.IDLE_MAX_MILLIS / 2);
        assertThat(machine.exports()).containsExactly(export);
        export.enforceLimits(Utils.monotonicMs() + StateExport.IDLE_MAX_MILLIS + 1);

        expectNothingLeft(export);
    }

    @Test
    void shouldAllowTimeForTheImportButNotForEver() {
        state.content = new byte[PIECE_BYTES];
        GroupExport export = export(Runnable::run);
        IntStream.range(0, 1_000).forEach(repeated -> fetch(export, FIRST, 0));
        fetch(export, SECOND, 0);

        export.enforceLimits(Utils.monotonicMs() + StateExport.IDLE_MAX_MILLIS + 1);
        assertThat(machine.exports()).containsExactly(export);
        export.enforceLimits(Utils.monotonicMs() + 2 * StateExport.IDLE_MAX_MILLIS);

        expectNothingLeft(export);
    }

    @Test
    void shouldEndWhenWhatItPinsFillsTheVolume() {
        GroupExport export = export(Runnable::run);
        fetch(export, FIRST, 0);

        freeBytes.set(RESERVE_BYTES / 5);
        export.enforceLimits(Utils.monotonicMs());

        expectNothingLeft(export);
    }

    private GroupExport export(Executor executor) {
        machine = new JRaftStateMachine(3, state, executor, null);
        CopySpace space = new CopySpace(freeBytes::get, () -> RESERVE_BYTES);
        return new GroupExport(
                new ExportingSnapshotStorage.Sources(
                        machine,
                        executor,
                        new SnapshotLimits(() -> Pacer.NONE, space, file -> {}),
                        new DownloadThrottle(space)),
                directory.resolve("export"),
                new RaftOptions(),
                META);
    }

    private static void request(GroupExport export) {
        assertThatThrownBy(() ->
                        export.readFile(ByteBufferCollector.allocate(), Snapshot.JRAFT_SNAPSHOT_META_FILE, 0, 100))
                .isInstanceOf(RetryAgainException.class);
    }

    private static Message fetch(GroupExport export, String file, long offset) {
        GetFileRequest request = GetFileRequest.newBuilder()
                .setReaderId(export.readerId())
                .setFilename(file)
                .setCount(PIECE_BYTES)
                .setOffset(offset)
                .build();
        return FileService.getInstance().handleGetFile(request, null);
    }

    private void expectNothingLeft(GroupExport export) {
        ErrorResponse response = (ErrorResponse) fetch(export, Snapshot.JRAFT_SNAPSHOT_META_FILE, 0);
        assertThat(response.getErrorCode()).isEqualTo(RaftError.ENOENT.getNumber());
        assertThat(directory.resolve("export")).doesNotExist();
        assertThat(machine.exports()).isEmpty();
        assertThat(state.released).isEqualTo(state.snapshots);
    }

    /** Exports two equal files, or fails. */
    private static final class Exporting implements StateMachine {
        private Throwable failure;
        private byte[] content = {};
        private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
        private int snapshots;
        private int released;

        @Override
        public List<byte[]> apply(List<Entry> entries) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Position applied() {
            return new Position(1, 1);
        }

        @Override
        public Position flush() {
            return applied();
        }

        @Override
        public StateExport export() {
            switch (failure) {
                case null -> {
                    snapshots++;
                    ExportedFile file = target -> {
                        Files.write(target, content);
                        written.join();
                    };
                    return new StateExport(applied(), Map.of("first", file, "second", file), () -> released++);
                }
                case RuntimeException exception -> throw exception;
                case Error error -> throw error;
                default -> throw new IllegalStateException(failure);
            }
        }

        @Override
        public Position importFrom(Path source) {
            throw new UnsupportedOperationException();
        }
    }
}
