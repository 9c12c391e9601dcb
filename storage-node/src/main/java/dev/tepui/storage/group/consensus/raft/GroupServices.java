package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import java.nio.file.Path;

/** Supplies JRaft with the log, metadata and snapshot storage of one group. */
final class GroupServices extends DefaultJRaftServiceFactory {
    /** Creates the log storage of a group. */
    interface Logs {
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

    GroupServices(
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

    MemberConnector connector() {
        return peers.connector();
    }

    PromptRpcClient.Peers peers() {
        return peers;
    }

    /** Returns the services of a started replica. */
    static GroupServices of(NodeImpl replica) {
        return (GroupServices) replica.getOptions().getServiceFactory();
    }

    LogStorage log() {
        return log;
    }

    /** The latest term that the replica has stored. */
    long term() {
        return votes.getTerm();
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
        log = logs.open(store, group, raftOptions);
        if (log instanceof GroupLogStorage own) {
            own.onAppend(lastIndex -> sources.machine().waits().recordAppend(lastIndex, System.nanoTime()));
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
