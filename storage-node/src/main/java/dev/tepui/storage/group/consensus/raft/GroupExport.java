package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.FileSource;
import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.io.FileReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.Pacer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Raft snapshot of a group's state, written to files for one follower and deleted afterwards.
 *
 * <p>Writing takes time proportional to the group's size, but JRaft requests the snapshot under the lock that
 * heartbeats to that follower need. The export is therefore announced at once and written on another thread. A follower
 * that requests a file before the export is complete gets a retry response. Writing begins with the first request,
 * because a follower may reject the announcement, for example while it is still connecting to the leader.
 */
final class GroupExport implements FileReader {
    private static final Logger LOG = LoggerFactory.getLogger(GroupExport.class);

    private final JRaftStateMachine machine;
    private final Executor storageThreads;
    private final Pacer pacer;
    private final Path directory;
    private final RaftOptions raftOptions;
    private final SnapshotMeta meta;
    private final long readerId;
    /** Null while the Raft snapshot is still being exported. */
    private volatile SnapshotFileReader files;

    private boolean requested;
    private boolean writing;
    private boolean closed;

    /** Announces the export. {@code meta} is that of the leader's own snapshot. */
    GroupExport(ExportingSnapshotStorage.Sources sources, Path directory, RaftOptions raftOptions, SnapshotMeta meta) {
        this.machine = sources.machine();
        this.storageThreads = sources.storageThreads();
        this.meta = meta;
        this.pacer = sources.pacers().get();
        this.directory = directory;
        this.raftOptions = raftOptions;
        machine.exports().incrementAndGet();
        readerId = FileService.getInstance().addReader(this);
    }

    long readerId() {
        return readerId;
    }

    private void beginWritingOnce() {
        synchronized (this) {
            if (requested || closed) {
                return;
            }
            requested = true;
            writing = true;
        }
        try {
            storageThreads.execute(this::run);
        } catch (RuntimeException | Error e) {
            fail(e);
            finishedWriting();
        }
    }

    private void run() {
        try {
            files = write();
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        } finally {
            finishedWriting();
        }
    }

    /** The follower then gets "no such export" instead of a retry response and aborts, and the leader starts again. */
    private void fail(Throwable e) {
        LOG.error(
                "cannot export a Raft snapshot; the follower will retry group={} directory={}",
                machine.group(),
                directory,
                e);
        FileService.getInstance().removeReader(readerId);
    }

    private SnapshotFileReader write() throws IOException {
        Path state = Files.createDirectories(directory.resolve(SavedPosition.STATE));
        StateMachine.Position position = machine.delegate().exportTo(state);
        new SavedPosition(true, position).write(directory);
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(raftOptions);
        table.setMeta(meta);
        for (String name : filesBelow(directory)) {
            table.addFile(
                    name,
                    LocalFileMeta.newBuilder()
                            .setSource(FileSource.FILE_SOURCE_LOCAL)
                            .build());
        }
        LOG.info(
                "exported a Raft snapshot group={} index={} term={} directory={}",
                machine.group(),
                position.index(),
                position.term(),
                directory);
        SnapshotFileReader reader = new SnapshotFileReader(directory.toString(), null);
        reader.setMetaTable(table);
        return reader;
    }

    private static List<String> filesBelow(Path directory) throws IOException {
        try (Stream<Path> walk = Files.walk(directory)) {
            return walk.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString())
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public String getPath() {
        return directory.toString();
    }

    @Override
    public int readFile(ByteBufferCollector buffer, String file, long offset, long maxCount)
            throws IOException, RetryAgainException {
        SnapshotFileReader reader = files;
        if (reader == null) {
            beginWritingOnce();
            throw new RetryAgainException("the Raft snapshot is still being exported");
        }
        // JRaft would grow the buffer in steps of 1 KiB and copy it each time.
        buffer.setBuffer(ByteBuffer.allocate(Math.clamp(maxCount, 1, raftOptions.getMaxByteCountPerRpc())));
        int read = reader.readFile(buffer, file, offset, maxCount);
        // The follower requests one piece at a time.
        pacer.paceBytes(buffer.getBuffer().position());
        return read;
    }

    /** Withdraws the export. Its files are deleted once writing has ended. */
    void close() {
        FileService.getInstance().removeReader(readerId);
        boolean delete;
        synchronized (this) {
            delete = !closed && !writing;
            closed = true;
        }
        if (delete) {
            delete();
        }
    }

    private void finishedWriting() {
        boolean delete;
        synchronized (this) {
            writing = false;
            delete = closed;
        }
        if (delete) {
            delete();
        }
    }

    private void delete() {
        try {
            DirectoryTrees.delete(directory);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot delete an exported Raft snapshot; the next start deletes it directory={}", directory, e);
        } finally {
            machine.exports().decrementAndGet();
        }
    }
}
