package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;

/** The Raft requests that a replica exchanges. Raft tolerates the loss of any message, so every level is safe. */
enum Participation {
    FULL,
    /** The replica accepts entries and votes, but its requests as a leader or a candidate are dropped. */
    FOLLOWER,
    /** The replica also rejects all requests, which would otherwise queue up for its stalled disk. */
    NONE;

    /** The error of a dropped or rejected request. */
    static final String REASON = "the member's disk is stalled or slow";

    boolean sends(Object request) {
        return this == FULL || request instanceof GetFileRequest;
    }

    boolean accepts(Object request) {
        return this == FULL || this == FOLLOWER && !(request instanceof TimeoutNowRequest);
    }
}
