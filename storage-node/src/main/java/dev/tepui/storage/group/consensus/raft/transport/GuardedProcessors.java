package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import dev.tepui.storage.group.consensus.raft.jraft.ApplyQueue;
import dev.tepui.storage.group.consensus.raft.jraft.SerialExecutors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** JRaft's processors for AppendEntries and RequestVote messages, wrapped with a {@link VoteGuard}. */
public final class GuardedProcessors {
    private GuardedProcessors() {}

    /**
     * Records contact with a leader before its message is acknowledged, and responds to each request as soon as it is
     * done. JRaft's own processor responds in request order. If one request fails before it has a response, which
     * happens when many duplicates arrive, all later ones wait for it forever (docs/decisions/networking.md). The order
     * is not needed here, because a leader reorders the responses itself ({@code Replicator.onRpcReturned}).
     */
    public static final class Append extends AppendEntriesRequestProcessor {
        private final VoteGuard guard;
        private final BiPredicate<RaftServerService, AppendEntriesRequest> arrivals;
        private final SerialExecutors lanes = new SerialExecutors();

        /** The executor of each replica that this node has hosted, by group and peer. */
        private final Map<String, Executor> laneOf = new ConcurrentHashMap<>();

        /**
         * Creates the processor.
         *
         * @param arrivals is notified of each request before the replica receives it; returns false if the replica must
         *     not receive it
         */
        public Append(
                Executor executor, VoteGuard guard, BiPredicate<RaftServerService, AppendEntriesRequest> arrivals) {
            super(executor);
            this.guard = guard;
            this.arrivals = arrivals;
        }

        /** The selector runs on a network thread, and receives the whole request. */
        @Override
        public RpcProcessor.ExecutorSelector executorSelector() {
            return (requestClass, request) -> {
                AppendEntriesRequest replica = (AppendEntriesRequest) request;
                String name = replica.getGroupId() + "/" + replica.getPeerId();
                Executor lane = laneOf.get(name);
                return lane == null ? lane(replica, name) : lane;
            };
        }

        private Executor lane(AppendEntriesRequest replica, String name) {
            PeerId peer = new PeerId();
            return peer.parse(replica.getPeerId()) && NodeManager.getInstance().get(replica.getGroupId(), peer) != null
                    ? laneOf.computeIfAbsent(name, ignored -> lanes.next())
                    : executor();
        }

        @Override
        public Message processRequest0(
                RaftServerService service, AppendEntriesRequest request, RpcRequestClosure done) {
            guard.onLeader(request.getGroupId(), request.getTerm());
            if (!arrivals.test(service, request)) {
                // The leader retries shortly.
                return RpcFactoryHelper.responseFactory()
                        .newResponse(defaultResp(), RaftError.EBUSY, "the replica is behind or needs a Raft snapshot");
            }
            // A replica that is still starting has no queue, and rejects the request.
            boolean runs =
                    service instanceof NodeImpl node && node.getNodeState().isActive();
            return service.handleAppendEntriesRequest(
                    runs ? new ApplyQueue((NodeImpl) service).withoutCommitIfCrowded(request) : request, done);
        }
    }

    /**
     * Rejects votes that the guard forbids, without side effects: the voter keeps its term and its leader.
     *
     * <p>It also grants pre-votes to candidates outside the voter's known configuration. JRaft rejects these, which can
     * leave a group without a leader after a membership change although it has quorum: a voter that was unavailable
     * does not know the new members, and a newly added one knows none. Raft checks only the log and the term (Ongaro,
     * Consensus: Bridging Theory and Practice, 4.1). A removed candidate is harmless, because voters in contact with
     * their leader reject it.
     */
    public static final class Vote extends RequestVoteRequestProcessor {
        private final VoteGuard guard;
        private final Function<RaftServerService, List<PeerId>> known;
        private final ToLongFunction<RaftServerService> ledTerm;

        /**
         * Creates the processor.
         *
         * @param known returns the voters in a replica's latest configuration; empty before it has one
         * @param ledTerm returns the last term in which a replica has led its group
         */
        public Vote(
                Executor executor,
                VoteGuard guard,
                Function<RaftServerService, List<PeerId>> known,
                ToLongFunction<RaftServerService> ledTerm) {
            super(executor);
            this.guard = guard;
            this.known = known;
            this.ledTerm = ledTerm;
        }

        @Override
        public Message processRequest0(RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
            long led = ledTerm.applyAsLong(service);
            if (!guard.mayVote(request.getGroupId(), led)) {
                return rejection();
            }
            if (request.getPreVote()) {
                return preVote(service, request);
            }
            Message response = super.processRequest0(service, request, done);
            // A leader's message may have been acknowledged between the check above and the vote. JRaft rejects any
            // later one, because the vote has raised the term.
            return guard.mayVote(request.getGroupId(), led) ? response : rejection();
        }

        private Message preVote(RaftServerService voter, RequestVoteRequest request) {
            List<PeerId> voters = known.apply(voter);
            if (!voters.isEmpty()) {
                // Makes JRaft check the log and the term as it does for a known member.
                return voter.handlePreVoteRequest(request.toBuilder()
                        .setServerId(voters.getFirst().toString())
                        .build());
            }
            // Every log starts with a configuration. Without one the log is empty, so no candidate can be behind it.
            Message response = voter.handlePreVoteRequest(request);
            return response instanceof RequestVoteResponse rejected
                    ? rejected.toBuilder()
                            .setGranted(request.getTerm() >= rejected.getTerm())
                            .build()
                    : response;
        }

        /** Term 0 has no effect on the candidate, whereas a later term would make it raise its own. */
        private static Message rejection() {
            return RequestVoteResponse.newBuilder().setTerm(0).setGranted(false).build();
        }
    }
}
