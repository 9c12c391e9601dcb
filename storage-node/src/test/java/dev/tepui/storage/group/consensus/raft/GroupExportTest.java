package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import com.google.protobuf.Message;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.task.Pacer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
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
class GroupExportTest {
    private static final int PIECE_BYTES = 128 << 10;
    private static final SnapshotMeta META = SnapshotMeta.newBuilder()
            .setLastIncludedIndex(1)
            .setLastIncludedTerm(1)
            .build();

    @TempDir
    Path directory;

    private final Failing state = new Failing();
    private final List<Runnable> tasks = new ArrayList<>();

    @Test
    void shouldAskTheFollowerToRetryWhileItIsWritten() throws Exception {
        GroupExport export = export(tasks::add);
        ByteBufferCollector buffer = ByteBufferCollector.allocate();
        assertThatThrownBy(() -> export.readFile(buffer, Snapshot.JRAFT_SNAPSHOT_META_FILE, 0, 100))
                .isInstanceOf(RetryAgainException.class);
        tasks.forEach(Runnable::run);
        export.readFile(buffer, Snapshot.JRAFT_SNAPSHOT_META_FILE, 0, 100);
        assertThat(buffer.getBuffer().position()).isPositive();
        closeAndExpectNothingLeft(export);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, PIECE_BYTES - 1, PIECE_BYTES, PIECE_BYTES + 1, 2 * PIECE_BYTES})
    void shouldSendAFileInWholePieces(int size) throws IOException {
        state.content = new byte[size];
        new Random(size).nextBytes(state.content);
        GroupExport export = export(Runnable::run);
        request(export);

        ByteArrayOutputStream received = new ByteArrayOutputStream();
        GetFileResponse piece;
        do {
            piece = (GetFileResponse) fetch(export, SavedPosition.STATE + "/items", received.size());
            assertThat(piece.getData().size()).isEqualTo(Math.min(PIECE_BYTES, size - received.size()));
            piece.getData().writeTo(received);
        } while (!piece.getEof());

        assertThat(received.toByteArray()).isEqualTo(state.content);
        closeAndExpectNothingLeft(export);
    }

    @Test
    void shouldWriteNothingForAFollowerThatRequestsNoFile() {
        GroupExport export = export(tasks::add);

        closeAndExpectNothingLeft(export);
        request(export);

        assertThat(tasks).isEmpty();
    }

    @Test
    void shouldBeWrittenOnceForRepeatedRequests() {
        GroupExport export = export(tasks::add);

        request(export);
        request(export);

        assertThat(tasks).hasSize(1);
        tasks.forEach(Runnable::run);
        closeAndExpectNothingLeft(export);
    }

    @Test
    void shouldBeWithdrawnWhenWritingThrowsAnException() {
        state.failure = new IllegalStateException("disk full");
        GroupExport export = export(Runnable::run);
        request(export);
        expectGone(export);
        closeAndExpectNothingLeft(export);
    }

    @Test
    void shouldBeWithdrawnWhenWritingThrowsAnError() {
        state.failure = new NoClassDefFoundError("compressor");
        GroupExport export = export(Runnable::run);
        request(export);
        expectGone(export);
        closeAndExpectNothingLeft(export);
    }

    @Test
    void shouldBeWithdrawnWhenNoThreadCanWriteIt() {
        GroupExport export = export(task -> {
            throw new RejectedExecutionException("stopping");
        });
        request(export);
        expectGone(export);
        closeAndExpectNothingLeft(export);
    }

    @Test
    void shouldDeleteItsFilesWhenItIsClosedWhileBeingWritten() {
        GroupExport export = export(tasks::add);
        request(export);
        export.close();
        tasks.forEach(Runnable::run);
        expectGone(export);
        assertThat(directory.resolve("export")).doesNotExist();
        assertThat(machine.exports()).hasValue(0);
    }

    private JRaftStateMachine machine;

    private GroupExport export(Executor executor) {
        machine = new JRaftStateMachine(3, state, executor, null);
        return new GroupExport(
                new ExportingSnapshotStorage.Sources(machine, executor, () -> Pacer.NONE),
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

    private void expectGone(GroupExport export) {
        Message response = fetch(export, Snapshot.JRAFT_SNAPSHOT_META_FILE, 0);
        assertThat(response).isInstanceOf(ErrorResponse.class);
        assertThat(((ErrorResponse) response).getErrorCode()).isEqualTo(RaftError.ENOENT.getNumber());
    }

    private void closeAndExpectNothingLeft(GroupExport export) {
        export.close();
        assertThat(directory.resolve("export")).doesNotExist();
        assertThat(machine.exports()).hasValue(0);
    }

    /** Exports one file, or fails. */
    private static final class Failing implements StateMachine {
        private Throwable failure;
        private byte[] content = {};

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
        public Position exportTo(Path target) {
            switch (failure) {
                case null -> {
                    assertThatNoException().isThrownBy(() -> Files.write(target.resolve("items"), content));
                    return applied();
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
