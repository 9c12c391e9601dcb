package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PromptRpcClientTest {
    @Test
    void shouldConnectAgainIfTheConnectionBreaksWhileItsCallersAreNotified(@TempDir Path directory) throws Exception {
        try (Pool pool = new Pool(directory, 1, 1, Long.MAX_VALUE).startAll()) {
            Endpoint member = PeerIds.endpoint(pool.members.getFirst().address);
            PromptRpcClient client =
                    (PromptRpcClient) RpcFactoryHelper.rpcFactory().createRpcClient();
            assertThat(client.init(new RpcOptions())).isTrue();
            try {
                CompletableFuture<Void> reconnected = client.connect(member).thenCompose(connected -> {
                    client.closeConnection(member);
                    await().atMost(Pool.PATIENCE).until(() -> !client.checkConnection(member));
                    return client.connect(member);
                });

                reconnected.get(20, TimeUnit.SECONDS);

                assertThat(client.checkConnection(member)).isTrue();
            } finally {
                client.shutdown();
            }
        }
    }
}
