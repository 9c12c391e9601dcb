package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftOptions;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.log.GroupLogStorage;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.group.consensus.raft.snapshot.ExportingSnapshotStorage;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnector;
import dev.tepui.storage.group.consensus.raft.transport.PromptRpcClient;
import dev.tepui.storage.group.store.StoreException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes the JRaft node of a replica on the member's shared log and connections.
 *
 * @param exports the directory of Raft snapshots that are being sent
 */
public record NodeStarter(
        RaftSettings settings, LogStore store, GroupServices.Logs logs, MemberConnector connector, Path exports) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStarter.class);

    /** Blocks, and throws {@link StoreException} if the replica cannot start. */
    public void start(NodeImpl node, GroupSpec spec, RaftReplica replica, ExportingSnapshotStorage.Sources sources) {
        if (followsOneVoter(spec)) {
            dropFromLastApplied(spec);
        }
        if (!initialize(node, options(spec, replica, sources))) {
            node.shutdown();
            StoreException rejected = store.failure();
            String reason =
                    rejected != null ? rejected.getMessage() : replica.machine().failure();
            throw new StoreException(
                    Replica.nameOf(spec.group()) + " cannot start"
                            + (reason == null ? "; see the member's log" : ": " + reason),
                    rejected,
                    rejected != null && rejected.unwritable());
        }
    }

    /**
     * At startup, JRaft treats the whole log of a single-voter group as committed, even on learners. It then applies
     * nothing until another entry is committed, which may never happen (1.4.1, {@code initBallotBox}).
     */
    private boolean followsOneVoter(GroupSpec spec) {
        return spec.voters().size() == 1
                && !spec.voters()
                        .getFirst()
                        .equals(PeerIds.endpoint(settings.address()).toString());
    }

    /** Truncates the log from the last applied entry. The leader resends it, which supplies the new commit. */
    private void dropFromLastApplied(GroupSpec spec) {
        long kept = Math.max(0, spec.stateMachine().applied().index() - 1);
        if (!new GroupLogStorage(store, spec.group()).truncateSuffix(kept)) {
            throw new StoreException(
                    Replica.nameOf(spec.group()) + " cannot start: its log is not writable", store.failure(), true);
        }
    }

    /**
     * A single-member group votes for itself at once. If that vote cannot be written, JRaft fails on its own
     * inconsistent state.
     */
    private boolean initialize(NodeImpl node, NodeOptions options) {
        try {
            return node.init(options);
        } catch (IllegalArgumentException stumbled) {
            if (store.failure() == null) {
                throw stumbled;
            }
            LOG.debug("cannot start a replica", stumbled);
            return false;
        }
    }

    private NodeOptions options(GroupSpec spec, RaftReplica replica, ExportingSnapshotStorage.Sources sources) {
        NodeOptions options = JRaftOptions.node(settings);
        if (replica.identity() == PeerIds.BOOTSTRAPPER) {
            options.setInitialConf(PeerIds.bootstrappers(spec.voters(), spec.learners()));
        }
        options.setFsm(replica.machine());

        PromptRpcClient.Peers peers = new PromptRpcClient.Peers(connector, replica.followers(), replica::participation);
        options.setServiceFactory(new GroupServices(logs, store, peers, exports, sources));
        options.setLogUri("shared");
        options.setRaftMetaUri("shared");
        options.setSnapshotUri(settings.snapshots(spec.group()).toString());
        return options;
    }
}
