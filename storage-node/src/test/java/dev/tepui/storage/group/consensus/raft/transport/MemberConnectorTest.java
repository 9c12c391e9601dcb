package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Also provides a connector for the tests of other packages. */
@IntegrationTest
public class MemberConnectorTest {
    /** Creates the connector of a member that runs nothing else. */
    public static MemberConnector connector(PoolIdentity pool) {
        return new MemberConnector(MemberConnections.forRaft(new HandshakeVerifier(pool, "127.0.11.4:1", 1)));
    }

    @Test
    void shouldConnectAgainIfTheConnectionBreaksWhileItsCallersAreNotified(@TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(directory, 1, 1, Long.MAX_VALUE).startAll();
                MemberConnector connector = connector(Pool.IDENTITY)) {
            Endpoint member = PeerIds.endpoint(pool.members.getFirst().address);

            CompletableFuture<Void> reconnected = connector
                    .connectWithRetries(member)
                    .thenCompose(connected -> {
                        connector.connections().find(member).close();
                        await().atMost(Pool.PATIENCE)
                                .until(() -> connector.connections().find(member) == null);
                        return connector.connectWithRetries(member);
                    });

            reconnected.get(20, TimeUnit.SECONDS);
            assertThat(connector.connections().find(member)).isNotNull();
        }
    }

    /** The event loop may be waiting for the lock that JRaft holds while it tests a connection. */
    @Test
    void shouldTestAConnectionWhileItsEventLoopIsBlocked(@TempDir Path directory) throws Exception {
        CompletableFuture<Void> lock = new CompletableFuture<>();
        try (Pool pool = new Pool(directory, 1, 1, Long.MAX_VALUE).startAll();
                MemberConnector connector = connector(Pool.IDENTITY)) {
            Endpoint member = PeerIds.endpoint(pool.members.getFirst().address);
            connector.connectWithRetries(member).get(20, TimeUnit.SECONDS);
            PromptRpcClient client = new PromptRpcClient();
            client.use(new PromptRpcClient.Peers(connector, new IdleFollowers(() -> false), () -> Participation.FULL));
            connector
                    .connections()
                    .find(member)
                    .channel()
                    .eventLoop()
                    .execute(lock.completeOnTimeout(null, 20, TimeUnit.SECONDS)::join);

            Object response = client.invokeSync(
                    member, PingRequest.newBuilder().setSendTimestamp(1).build(), 1_000);

            assertThat(lock.complete(null))
                    .as("the event loop was still blocked")
                    .isTrue();
            assertThat(((ErrorResponse) response).getErrorCode()).isZero();
        }
    }
}
