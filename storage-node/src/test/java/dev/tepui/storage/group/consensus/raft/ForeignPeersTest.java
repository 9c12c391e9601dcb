package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import dev.tepui.storage.group.consensus.Messenger.NotSentException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.OutboundConnection;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests members whose address now belongs to a foreign node with groups of the same names. */
@Timeout(120)
@IntegrationTest
class ForeignPeersTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    private Pool pool;
    private Pool.Member left;

    @BeforeEach
    void start() throws IOException {
        pool = new Pool(directory, 3, 1, Long.MAX_VALUE).startAll();
        pool.put(0, "k", "of the first pool");
        left = pool.members.get(2);
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    /** Starts a node of another pool at a member's address. */
    private Pool.Member replaceByForeignPeer(PoolIdentity identity) throws IOException {
        pool.kill(left);
        pool.wipe(left);
        pool.members.remove(left);
        Pool.Member unknownPeer = new Pool.Member(left.number, directory.resolve("stranger"), left.port);
        unknownPeer.pool = identity;
        pool.start(unknownPeer, List.of(unknownPeer.address));
        return unknownPeer;
    }

    private static byte[] send(Pool.Member from, String address, byte[] request) throws Exception {
        return from.consensus
                .messenger()
                .send(address, request, TIMEOUT)
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS);
    }

    @Test
    void shouldSendNothingToANodeOfAnotherPool() throws Exception {
        PoolIdentity other = new PoolIdentity("pool", () -> "another id");
        Pool.Member unknownPeer = replaceByForeignPeer(other);
        try {
            Replica replica = unknownPeer.replica(0);
            org.awaitility.Awaitility.await().atMost(Pool.PATIENCE).until(replica::isLeader);
            Pool.propose(unknownPeer, 0, "k=of the second pool");
            long term = replica.status().term();
            AtomicInteger heard = new AtomicInteger();
            unknownPeer.consensus.messenger().handle(request -> {
                heard.incrementAndGet();
                return CompletableFuture.completedFuture(request);
            });

            pool.putMany(0, 0, 20);
            pool.leader(0)
                    .replica(0)
                    .transferLeadership(null)
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
            pool.putMany(0, 20, 40);
            for (Pool.Member member : pool.running()) {
                assertThatThrownBy(() -> send(member, unknownPeer.address, new byte[] {1}))
                        .hasCauseInstanceOf(NotSentException.class)
                        .hasMessageContaining("another pool named 'pool', with ID another id, not pool-id");
            }

            assertThat(heard).hasValue(0);
            assertThat(unknownPeer.machines.get(0).content()).isEqualTo(Map.of("k", "of the second pool"));
            assertThat(replica.isLeader()).isTrue();
            assertThat(replica.status().term()).isEqualTo(term);
        } finally {
            unknownPeer.consensus.close();
        }
    }

    @Test
    void shouldNotMistakeAWipedMemberForItsFormerSelf() throws Exception {
        Pool.Member sender = pool.members.getFirst();
        left.consensus.messenger().handle(CompletableFuture::completedFuture);
        assertThat(send(sender, left.address, new byte[] {1})).containsExactly(1);

        pool.kill(left);
        pool.wipe(left);
        pool.start(left, List.of());
        AtomicInteger heard = new AtomicInteger();
        left.consensus.messenger().handle(request -> {
            heard.incrementAndGet();
            return CompletableFuture.completedFuture(request);
        });

        assertThat(firstRejection(sender)).contains("no longer has its previous data");
        assertThat(heard).hasValue(0);
        org.awaitility.Awaitility.await()
                .atMost(Pool.PATIENCE)
                .ignoreExceptions()
                .until(() -> send(sender, left.address, new byte[] {2})[0] == 2);
    }

    /** A connection that is not yet known to be broken may be tried first. */
    private String firstRejection(Pool.Member sender) throws Exception {
        while (true) {
            try {
                send(sender, left.address, new byte[] {2});
                throw new AssertionError("sent");
            } catch (ExecutionException e) {
                if (e.getCause() instanceof NotSentException rejection) {
                    return rejection.getMessage();
                }
            }
        }
    }

    @Test
    void shouldRejectRaftMessagesWithoutAHandshake() throws Exception {
        OutboundConnection client = connectWithoutHandshake();
        long term = left.replica(0).status().term();
        try {
            for (Message request : raftMessages(left.address)) {
                Object response = client.call(request, 5_000);
                assertThat(response)
                        .isInstanceOfSatisfying(
                                ErrorResponse.class,
                                error -> assertThat(error.getErrorCode()).isEqualTo(RaftError.EPERM.getNumber()));
            }
            assertThat(left.replica(0).status().term()).isEqualTo(term);
        } finally {
            client.close();
        }
    }

    private OutboundConnection connectWithoutHandshake() throws RemotingException, InterruptedException {
        return OutboundConnection.open(PeerIds.endpoint(left.address), 1 << 20);
    }

    private static List<Message> raftMessages(String peer) {
        String group = PeerIds.groupName(0);
        return List.of(
                RequestVoteRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(peer)
                        .setPeerId(peer)
                        .setTerm(1_000)
                        .setLastLogTerm(1_000)
                        .setLastLogIndex(1_000)
                        .setPreVote(false)
                        .build(),
                AppendEntriesRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(peer)
                        .setPeerId(peer)
                        .setTerm(1_000)
                        .setPrevLogTerm(0)
                        .setPrevLogIndex(0)
                        .setCommittedIndex(0)
                        .build(),
                InstallSnapshotRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(peer)
                        .setPeerId(peer)
                        .setTerm(1_000)
                        .setMeta(SnapshotMeta.newBuilder()
                                .setLastIncludedIndex(1)
                                .setLastIncludedTerm(1))
                        .setUri("remote://127.0.10.1:1/1")
                        .build(),
                TimeoutNowRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(peer)
                        .setPeerId(peer)
                        .setTerm(1_000)
                        .build(),
                ReadIndexRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(peer)
                        .setPeerId(peer)
                        .build(),
                GetFileRequest.newBuilder()
                        .setReaderId(1)
                        .setFilename("f")
                        .setCount(1)
                        .setOffset(0)
                        .build());
    }

    @Test
    void shouldNotConnectWithoutAHandshakeOnceItIsRequired() throws Exception {
        OutboundConnection client = connectWithoutHandshake();
        left.consensus.messenger().handle(CompletableFuture::completedFuture);
        try {
            Object response = client.call(new Envelope(Envelope.REQUEST, new byte[] {1}), 5_000);
            assertThat(response)
                    .isInstanceOfSatisfying(
                            Envelope.class,
                            envelope -> assertThat(envelope.kind()).isEqualTo(Envelope.REJECTED));
        } finally {
            client.close();
        }
    }
}
