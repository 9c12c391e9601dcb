package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import dev.tepui.storage.group.store.StoreException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one group's Raft term and vote in the shared {@link LogStore}. They are synced before the response is sent: a
 * member that loses its vote could vote twice in a term, and two leaders in one term would corrupt the log.
 */
public final class GroupMetaStorage implements RaftMetaStorage {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMetaStorage.class);
    private static final String VOTE = "vote";

    private final LogStore store;
    private final int group;
    private NodeImpl node;
    private volatile long term;
    private PeerId vote = PeerId.emptyPeer();

    public GroupMetaStorage(LogStore store, int group) {
        this.store = store;
        this.group = group;
    }

    /** Whether the group has voted or seen a term on this node. */
    static boolean exists(LogStore store, int group) {
        return store.get(LogStore.Part.META, LogStore.metaKey(group, VOTE)) != null;
    }

    /** Adds a term and a vote to the batch; an empty {@code vote} means no vote. */
    static void put(LogStore store, int group, WriteBatch batch, long term, PeerId vote) throws RocksDBException {
        byte[] name = vote.toString().getBytes(StandardCharsets.UTF_8);
        byte[] value = ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(term)
                .put(name)
                .array();
        batch.put(store.family(LogStore.Part.META), LogStore.metaKey(group, VOTE), value);
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        try {
            byte[] value = store.get(LogStore.Part.META, LogStore.metaKey(group, VOTE));
            if (value == null) {
                return true;
            }
            ByteBuffer buffer = ByteBuffer.wrap(value);
            term = buffer.getLong();
            return vote.parse(StandardCharsets.UTF_8.decode(buffer).toString());
        } catch (StoreException e) {
            LOG.error("cannot read the term and vote group={}", group, e);
            return false;
        }
    }

    @Override
    public void shutdown() {}

    @Override
    public boolean setTerm(long newTerm) {
        return setTermAndVotedFor(newTerm, vote);
    }

    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public boolean setVotedFor(PeerId newVote) {
        return setTermAndVotedFor(term, newVote);
    }

    @Override
    public PeerId getVotedFor() {
        return vote;
    }

    @Override
    public boolean setTermAndVotedFor(long newTerm, PeerId newVote) {
        term = newTerm;
        vote = newVote.copy();
        try {
            store.write(group, batch -> put(store, group, batch, newTerm, vote));
            return true;
        } catch (StoreException e) {
            LOG.error("cannot save the term and vote; stopping the replica group={}", group, e);
            node.onError(new RaftException(ErrorType.ERROR_TYPE_META, RaftError.EIO, "cannot save the term and vote"));
            return false;
        }
    }
}
