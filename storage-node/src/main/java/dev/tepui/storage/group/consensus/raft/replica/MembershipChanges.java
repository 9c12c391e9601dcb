package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.transport.RaftMessenger;
import dev.tepui.storage.task.OperationalException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads and changes the members of one group, as {@link Replica} specifies. Thread-safe and non-blocking. */
final class MembershipChanges {
    private final RaftReplica replica;
    private final int group;
    private final NodeImpl node;
    private final RaftMessenger messenger;
    private final Duration timeout;

    /** The number of membership changes in progress. Until they end, the current configuration may be uncommitted. */
    private final AtomicInteger changes = new AtomicInteger();

    /** A member repeats its request during a long snapshot transfer, which JRaft would reject as a second change. */
    private final Map<PeerId, CompletableFuture<Void>> additions = new ConcurrentHashMap<>();

    MembershipChanges(RaftReplica replica, RaftMessenger messenger, int electionTimeoutMs) {
        this.replica = replica;
        this.group = replica.group();
        this.node = replica.node();
        this.messenger = messenger;
        this.timeout = Duration.ofMillis(2L * electionTimeoutMs);
    }

    CompletionStage<Set<String>> voters() {
        return settledPeers().thenApply(peers -> Set.copyOf(PeerIds.addresses(peers)));
    }

    CompletionStage<List<String>> identities() {
        return settledPeers()
                .thenApply(
                        peers -> peers.stream().map(PeerId::toString).sorted().toList());
    }

    private CompletionStage<List<PeerId>> settledPeers() {
        return replica.readBarrier().thenCompose(ignored -> {
            if (changes.get() > 0) {
                return CompletableFuture.failedFuture(new OperationalException("a membership change is in progress"));
            }
            // The order matters: the configuration read here is committed if no change is in progress afterwards.
            List<PeerId> peers = replica.configuration().listPeers();
            return awaitStableConfiguration().thenApply(nothingInFlight -> peers);
        });
    }

    /**
     * Completes when no configuration change is in progress, including one that an earlier leader began and this one
     * must finish. JRaft performs every change, even of a single member, in two entries (joint consensus), and the old
     * members still count until the second is committed. JRaft reveals this only to callers that request a change, so
     * this requests a no-op: removing the leader from the learners.
     */
    private CompletionStage<Void> awaitStableConfiguration() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        start(result, done -> node.removeLearners(List.of(node.getNodeId().getPeerId()), done));
        return result;
    }

    CompletionStage<Void> removeMember(String address) {
        return voters().thenCompose(voters -> {
            if (!voters.contains(address)) {
                return CompletableFuture.completedFuture(null);
            }
            return PeerIds.find(replica.configuration().listPeers(), address)
                    .map(member -> change(done -> node.removePeer(member, done)))
                    .orElseGet(() -> CompletableFuture.failedFuture(
                            new OperationalException(address + " is already being removed")));
        });
    }

    CompletionStage<Void> addMember(String address) {
        return replica.readBarrier().thenCompose(ignored -> {
            changes.incrementAndGet();
            return messenger
                    .identity(address, group, timeout)
                    .thenCompose(found -> addOnce(PeerIds.peer(address, found), address))
                    .whenComplete((done, failure) -> changes.decrementAndGet());
        });
    }

    /** JRaft waits for as long as the new member responds, even if every Raft snapshot for it fails. */
    boolean stepDownIfAdding() {
        boolean isAdding = additions.values().stream().anyMatch(added -> !added.isDone());
        if (isAdding) {
            RaftThreads.execute(() ->
                    JRaftFields.stepDown(node, GroupServices.of(node)::term, "another leader must add the new member"));
        }
        return isAdding;
    }

    private CompletionStage<Void> addOnce(PeerId peer, String address) {
        additions.values().removeIf(CompletableFuture::isDone);
        return additions.computeIfAbsent(peer, absent -> add(peer, address).toCompletableFuture());
    }

    private CompletionStage<Void> add(PeerId peer, String address) {
        Optional<PeerId> member = PeerIds.find(replica.configuration().listPeers(), address);
        if (member.isEmpty()) {
            // JRaft fails at once if there is no connection yet, and this member may have only just returned.
            return reach(peer).thenCompose(reached -> change(done -> node.addPeer(peer, done)));
        }
        return member.get().equals(peer)
                ? awaitStableConfiguration()
                : CompletableFuture.failedFuture(new OperationalException(address
                        + " has lost its data; remove it from " + Replica.nameOf(group) + " before adding it again"));
    }

    private CompletionStage<Void> reach(PeerId peer) {
        return GroupServices.of(node)
                .connector()
                .connectWithRetries(peer.getEndpoint())
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    CompletionStage<Void> setLearners(List<String> addresses) {
        if (!replica.isLeader()) {
            return CompletableFuture.failedFuture(new NotLeaderException(group));
        }
        List<PeerId> wanted = addresses.stream()
                .map(address -> PeerIds.peer(address, PeerIds.BOOTSTRAPPER))
                .toList();
        if (Set.copyOf(wanted).equals(replica.configuration().getLearners())) {
            return CompletableFuture.completedFuture(null);
        }
        // JRaft rejects an empty list of new learners.
        return wanted.isEmpty()
                ? change(done -> node.removeLearners(replica.configuration().listLearners(), done))
                : change(done -> node.resetLearners(wanted, done));
    }

    private interface Change {
        void start(Closure done);
    }

    private CompletionStage<Void> change(Change change) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        changes.incrementAndGet();
        CompletionStage<Void> counted = result.whenComplete((done, failure) -> changes.decrementAndGet());
        start(result, change);
        return counted;
    }

    /** A change needs the group's lock, which JRaft holds while it syncs a vote or completes a barrier. */
    private void start(CompletableFuture<Void> result, Change change) {
        RaftThreads.execute(() -> run(result, change));
    }

    private void run(CompletableFuture<Void> result, Change change) {
        try {
            change.start(status -> {
                if (status.isOk()) {
                    result.complete(null);
                } else {
                    result.completeExceptionally(new OperationalException(
                            "cannot change the members of " + Replica.nameOf(group) + ": " + status.getErrorMsg()));
                }
            });
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }
}
