package dev.tepui.storage.group.consensus.raft.snapshot;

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
import com.alipay.sofa.jraft.util.Utils;
import dev.tepui.storage.group.consensus.StateExport;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Pacer;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Raft snapshot of a group's state for one follower. The log is not purged while it exists.
 *
 * <ol>
 *   <li>It is announced at once, because JRaft asks for it under the lock that heartbeats to the follower need.
 *   <li>The follower's first request takes a snapshot of the store, and gets the list of files. The follower may also
 *       reject the announcement, for example while it is still connecting to the leader.
 *   <li>The first request for each file writes it on another thread, and deletes the previous one. The file is sent
 *       while it grows, so that both volumes work at the same time. A request that would wait too long gets a retry
 *       response.
 *   <li>It ends when the follower has imported the files, stops requesting them, or the volume has no room for it.
 * </ol>
 */
public final class GroupExport implements FileReader {
    private static final Logger LOG = LoggerFactory.getLogger(GroupExport.class);
    private static final String STATE_PREFIX = SavedPosition.STATE + "/";

    /** Well below the timeout of the request. */
    private static final long WAIT_MILLIS = 2_000;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final ExportingSnapshotStorage.Sources sources;
    private final Pacer pacer;
    private final Path directory;
    private final RaftOptions raftOptions;
    private final SnapshotFileReader files;
    private final LocalSnapshotMetaTable table;
    private final long readerId;
    private final AtomicLong sentBytes = new AtomicLong();
    private volatile long progressMillis;

    /** The files that have been requested, with the steps that write them. */
    private final Map<String, CompletableFuture<Void>> steps = new HashMap<>();

    /** Each step runs after the previous one. */
    private CompletableFuture<Void> lastStep = CompletableFuture.completedFuture(null);

    private boolean closed;

    /** Null until the first step has taken the snapshot. */
    private volatile StateExport export;

    /** Announces the export. {@code meta} is that of the leader's own snapshot. */
    GroupExport(ExportingSnapshotStorage.Sources sources, Path directory, RaftOptions raftOptions, SnapshotMeta meta) {
        this.sources = sources;
        this.pacer = sources.limits().pacers().get();
        this.directory = directory;
        this.raftOptions = raftOptions;
        table = new LocalSnapshotMetaTable(raftOptions);
        table.setMeta(meta);
        files = new SnapshotFileReader(directory.toString(), null);
        files.setMetaTable(table);
        progressMillis = Utils.monotonicMs();
        readerId = FileService.getInstance().addReader(this);
        sources.machine().exports().add(this);
    }

    long readerId() {
        return readerId;
    }

    @Override
    public String getPath() {
        return directory.toString();
    }

    /** Throws no IOException, because JRaft would stop the follower's replica for it. */
    @Override
    public int readFile(ByteBufferCollector buffer, String file, long offset, long maxCount)
            throws RetryAgainException {
        try {
            int count = Math.clamp(maxCount, 1, raftOptions.getMaxByteCountPerRpc());
            awaitBytes(file, offset + count);
            // JRaft would grow the buffer in steps of 1 KiB and copy it each time.
            buffer.setBuffer(ByteBuffer.allocate(count));
            int read = files.readFile(buffer, file, offset, count);
            sentBytes.addAndGet(buffer.getBuffer().position());
            // The follower requests one piece at a time.
            pacer.paceBytes(buffer.getBuffer().position());
            progressMillis = Utils.monotonicMs();
            return read;
        } catch (TimeoutException writing) {
            progressMillis = Utils.monotonicMs();
        } catch (ExecutionException | IOException | RuntimeException e) {
            LOG.error(
                    "cannot export a Raft snapshot; the follower will retry group={} directory={}",
                    sources.machine().group(),
                    directory,
                    e instanceof ExecutionException ? e.getCause() : e);
            close();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw new RetryAgainException("the file of the Raft snapshot is not available");
    }

    /** Waits until a file is complete, or has more than this many bytes, so that a reader cannot mistake its end. */
    private void awaitBytes(String file, long bytes)
            throws RetryAgainException, ExecutionException, InterruptedException, TimeoutException {
        CompletableFuture<Void> step = stepFor(file);
        File written = directory.resolve(file).toFile();
        long deadline = Utils.monotonicMs() + WAIT_MILLIS;
        while (!step.isDone() && Utils.monotonicMs() < deadline) {
            if (file.startsWith(STATE_PREFIX) && written.length() > bytes) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        step.get(0, TimeUnit.MILLISECONDS);
    }

    private synchronized CompletableFuture<Void> stepFor(String file) throws RetryAgainException {
        if (closed) {
            throw new RetryAgainException("the export has ended");
        }
        return steps.computeIfAbsent(file, first -> {
            lastStep = lastStep.thenRunAsync(() -> write(file), sources.storageThreads());
            return lastStep;
        });
    }

    private void write(String file) {
        try {
            if (!sources.limits().space().allowsMore()) {
                throw new OperationalException("the volume has too little free space; expand it");
            }
            if (export == null) {
                begin();
            }
            if (file.startsWith(STATE_PREFIX)) {
                export.stage(file.substring(STATE_PREFIX.length()), directory.resolve(SavedPosition.STATE));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void begin() throws IOException {
        export = sources.machine().delegate().export();
        Files.createDirectories(directory.resolve(SavedPosition.STATE));
        new SavedPosition(true, export.position()).write(directory);
        LocalFileMeta local = LocalFileMeta.newBuilder()
                .setSource(FileSource.FILE_SOURCE_LOCAL)
                .build();
        table.addFile(SavedPosition.FILE, local);
        export.names().forEach(name -> table.addFile(STATE_PREFIX + name, local));
        LOG.info(
                "exporting a Raft snapshot group={} index={} term={} files={}",
                sources.machine().group(),
                export.position().index(),
                export.position().term(),
                export.names().size());
    }

    /** Aborts the export if it makes no progress, or if what it pins leaves the volume no room. Non-blocking. */
    public void enforceLimits(long nowMillis) {
        long idleMillis = nowMillis - progressMillis;
        long importMillis = hasSentAll() ? 1_000 * sentBytes.get() / Store.IMPORT_BYTES_PER_SECOND_MIN : 0;
        boolean hasRoom = sources.limits().space().allowsMore();
        if (idleMillis > StateExport.IDLE_MAX_MILLIS + importMillis || !hasRoom) {
            LOG.warn(
                    "aborting a Raft snapshot, so that the log can be purged group={} idleMillis={} hasFreeSpace={}",
                    sources.machine().group(),
                    idleMillis,
                    hasRoom);
            close();
        }
    }

    private synchronized boolean hasSentAll() {
        return export != null && export.names().stream().allMatch(name -> steps.containsKey(STATE_PREFIX + name));
    }

    /**
     * Withdraws the export, so that a follower that requests more aborts, and the leader starts again. Non-blocking.
     */
    synchronized void close() {
        if (!closed) {
            closed = true;
            FileService.getInstance().removeReader(readerId);
            sources.machine().exports().remove(this);
            lastStep.whenCompleteAsync((ended, failure) -> delete(), sources.storageThreads());
        }
    }

    private void delete() {
        try {
            if (export != null) {
                export.close();
            }
            DirectoryTrees.delete(directory);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot delete an exported Raft snapshot; the next start deletes it directory={}", directory, e);
        }
    }
}
