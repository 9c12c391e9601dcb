package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;

/** The Raft requests that a replica exchanges. Raft tolerates the loss of any message, so every level is safe. */
public enum Participation {
    FULL,
    /** The replica accepts entries and votes, but its requests as a leader or a candidate are dropped. */
    FOLLOWER,
    /** The replica also rejects all requests, which would otherwise queue up for its stalled disk. */
    NONE;

    /** The error of a dropped or rejected request. */
    public static final String REASON = "the member's disk is stalled or slow";

    boolean sends(Object request) {
        return this == FULL || request instanceof GetFileRequest;
    }

    public boolean accepts(Object request) {
        return this == FULL || this == FOLLOWER && !(request instanceof TimeoutNowRequest);
    }
}
