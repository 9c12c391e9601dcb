package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Initializes the Raft log of a group that starts after a given index. The result looks as if the group had always
 * existed and had been purged up to that index:
 *
 * <ol>
 *   <li>a snapshot directory, like that left by a purge, records the members and that the state up to that index is in
 *       the store;
 *   <li>one batch in the log store records the replica's identity, its first log index, and that it has not voted yet.
 * </ol>
 *
 * <p>The replica does not exist before the second step, so both steps are redone after a crash. After it, the replica
 * exists, and its votes count once it has been started.
 */
public final class BootstrappedLog {
    private final LogStore store;
    private final Path snapshots;
    private final RaftOptions options;

    /**
     * Creates the writer.
     *
     * @param snapshots the group's snapshot directory
     */
    public BootstrappedLog(LogStore store, Path snapshots, RaftOptions options) {
        this.store = store;
        this.snapshots = snapshots;
        this.options = options;
    }

    /** Durable on return. The group must have no log yet. */
    public void write(Bootstrap bootstrap, int identity) {
        try {
            DirectoryTrees.delete(snapshots);
            DurableFiles.createDirectories(snapshots);
            writeSnapshot(bootstrap);
        } catch (IOException e) {
            throw new StoreException(
                    "the directory " + snapshots + " cannot be written: " + FailureText.of(e), e, true);
        }
        int group = bootstrap.group();
        store.write(group, bootstrap.index(), batch -> {
            GroupLogStorage.putFirstIndex(store, group, batch, bootstrap.index() + 1);
            GroupMetaStorage.put(store, group, batch, Bootstrap.TERM, PeerId.emptyPeer());
            batch.put(
                    store.family(LogStore.Part.META),
                    LogStore.metaKey(group, StoredIdentities.KEY),
                    ByteBuffer.allocate(Integer.BYTES).putInt(identity).array());
        });
    }

    private void writeSnapshot(Bootstrap bootstrap) throws IOException {
        SnapshotMeta meta = SnapshotMeta.newBuilder()
                .setLastIncludedIndex(bootstrap.index())
                .setLastIncludedTerm(Bootstrap.TERM)
                .addAllPeers(bootstrap.voters())
                .build();
        new SnapshotDirectory(snapshots).write(meta, options);
    }
}
