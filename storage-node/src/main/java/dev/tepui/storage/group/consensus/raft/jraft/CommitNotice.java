package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Notifies a leader's followers and learners of a commit with an extra heartbeat. They would otherwise learn of it with
 * the next entry or the next regular heartbeat. Thread-safe and non-blocking.
 */
public final class CommitNotice {
    private static final class IgnoredResponse extends RpcResponseClosureAdapter<AppendEntriesResponse> {
        @Override
        public void run(Status status) {
            // The regular heartbeats repeat the notice, and handle the responses.
        }
    }

    private final AtomicBoolean isPending = new AtomicBoolean();

    /** One notice covers all commits before it is sent. */
    public void send(NodeImpl leader) {
        if (isPending.compareAndSet(false, true)) {
            RaftThreads.execute(() -> {
                isPending.set(false);
                JRaftFields.replicators(leader)
                        .forEach(follower -> Replicator.sendHeartbeat(follower, new IgnoredResponse()));
            });
        }
    }
}
