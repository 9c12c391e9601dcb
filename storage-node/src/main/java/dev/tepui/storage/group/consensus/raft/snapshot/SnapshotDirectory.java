package dev.tepui.storage.group.consensus.raft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The small files of a group's Raft snapshot. JRaft stores its metadata without a checksum, so the first check adds
 * one: file {@code checksum}, CRC-32C 4 of the metadata and the position · its complement 4. On disk, never change.
 */
public record SnapshotDirectory(Path root) {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);

    /** The directory in which JRaft assembles a snapshot. */
    Path incoming() {
        return root.resolve("temp");
    }

    /** JRaft leaves an interrupted download behind until the replica starts again. */
    public void deleteIncoming() {
        try {
            DirectoryTrees.delete(incoming());
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot delete a partial Raft snapshot directory={} reason={}", incoming(), FailureText.of(e));
        }
    }

    /** Returns the directory of the latest snapshot, if there is one. */
    public Optional<Path> latest() {
        try {
            return DirectoryTrees.list(root).stream()
                    .filter(child -> child.getFileName().toString().startsWith(Snapshot.JRAFT_SNAPSHOT_PREFIX))
                    .max(Comparator.comparingLong(SnapshotDirectory::indexOf));
        } catch (IOException e) {
            throw new StoreException("cannot list " + root + ": " + FailureText.of(e), e);
        }
    }

    private static long indexOf(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(Snapshot.JRAFT_SNAPSHOT_PREFIX.length()));
    }

    /** Returns the metadata of the latest snapshot, if there is one. Throws a {@link DamageException}. */
    public Optional<SnapshotMeta> verify(Damage.Finder finder) {
        Optional<Path> latest = latest();
        try {
            return latest.isEmpty() ? Optional.empty() : Optional.of(read(latest.get()));
        } catch (IOException | RuntimeException e) {
            if (!latest.equals(latest())) {
                // A purge has replaced it meanwhile.
                return verify(finder);
            }
            Damage.Cause cause = Damage.Cause.of(latest.get(), e);
            throw new DamageException(
                    new Damage(Damage.Extent.LOG, finder, latest.get()).withCause(cause),
                    "the Raft snapshot in " + latest.get() + " is damaged: " + FailureText.of(e),
                    e);
        }
    }

    private static SnapshotMeta read(Path snapshot) throws IOException {
        Path metadata = snapshot.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        CRC32C crc = new CRC32C();
        crc.update(Files.readAllBytes(metadata));
        crc.update(Files.readAllBytes(snapshot.resolve(SavedPosition.FILE)));
        compareOrRecord(snapshot.resolve("checksum"), (int) crc.getValue());
        SavedPosition.read(snapshot);
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        if (!table.loadFromFile(metadata.toString()) || table.getMeta().getLastIncludedIndex() != indexOf(snapshot)) {
            throw new IOException("the metadata is invalid");
        }
        return table.getMeta();
    }

    private static void compareOrRecord(Path file, int checksum) throws IOException {
        ByteBuffer recorded = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        if (recorded.remaining() == Long.BYTES && recorded.getInt() == ~recorded.getInt()) {
            if (recorded.getInt(0) != checksum) {
                throw new IOException("the checksum is wrong");
            }
        } else {
            try {
                Files.write(
                        file,
                        ByteBuffer.allocate(Long.BYTES)
                                .putInt(checksum)
                                .putInt(~checksum)
                                .array());
            } catch (IOException e) {
                LOG.info("cannot write a checksum; the next check retries file={} reason={}", file, FailureText.of(e));
            }
        }
    }

    /** Replaces the snapshot with one like that of a purge: the store has the state up to its index. Durable. */
    public void write(SnapshotMeta meta, RaftOptions options) throws IOException {
        LocalSnapshotStorage storage = new LocalSnapshotStorage(root.toString(), null, options);
        SnapshotWriter writer = storage.init(null) ? storage.create() : null;
        if (writer == null) {
            throw new IOException("cannot create a Raft snapshot");
        }
        try (writer) {
            StateMachine.Position position =
                    new StateMachine.Position(meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
            new SavedPosition(false, position).write(Path.of(writer.getPath()));
            if (!writer.addFile(SavedPosition.FILE) || !writer.saveMeta(meta)) {
                throw new IOException("cannot write the metadata of the Raft snapshot");
            }
        }
    }
}
