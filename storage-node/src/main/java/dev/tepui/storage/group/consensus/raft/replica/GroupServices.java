package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.log.GroupLogStorage;
import dev.tepui.storage.group.consensus.raft.log.GroupMetaStorage;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.group.consensus.raft.snapshot.ExportingSnapshotStorage;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnector;
import dev.tepui.storage.group.consensus.raft.transport.PromptRpcClient;
import java.nio.file.Path;

/** Supplies JRaft with the log, metadata and snapshot storage of one group. */
public final class GroupServices extends DefaultJRaftServiceFactory implements PromptRpcClient.PeerSource {
    /** Creates the log storage of a group. */
    public interface Logs {
        LogStorage open(LogStore store, int group, RaftOptions options);
    }

    private final Logs logs;
    private final LogStore store;
    private final PromptRpcClient.Peers peers;
    private final int group;
    private final Endpoint endpoint;
    private final Path exports;
    private final ExportingSnapshotStorage.Sources sources;
    private final GroupMetaStorage votes;
    private volatile LogStorage log;

    public GroupServices(
            Logs logs,
            LogStore store,
            PromptRpcClient.Peers peers,
            Path exports,
            ExportingSnapshotStorage.Sources sources) {
        this.logs = logs;
        this.store = store;
        this.peers = peers;
        this.group = sources.machine().group();
        this.endpoint = PeerIds.endpoint(peers.connector().connections().ownAddress());
        this.exports = exports;
        this.sources = sources;
        this.votes = new GroupMetaStorage(store, group);
    }

    public MemberConnector connector() {
        return peers.connector();
    }

    @Override
    public PromptRpcClient.Peers peers() {
        return peers;
    }

    /** Returns the services of a started replica. */
    public static GroupServices of(NodeImpl replica) {
        return (GroupServices) replica.getOptions().getServiceFactory();
    }

    public LogStorage log() {
        return log;
    }

    /** The latest term that the replica has stored. */
    public long term() {
        return votes.getTerm();
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        log = logs.open(store, group, raftOptions);
        if (log instanceof GroupLogStorage own) {
            own.onAppend(lastIndex -> JRaftStateMachine.of(sources).waits().recordAppend(lastIndex, System.nanoTime()));
        }
        return log;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
        return votes;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new ExportingSnapshotStorage(
                Path.of(options.getSnapshotUri()), exports, endpoint, options.getRaftOptions(), sources);
    }
}
