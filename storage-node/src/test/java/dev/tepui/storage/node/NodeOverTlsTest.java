package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a complete node serves nothing secret without TLS. */
@Timeout(120)
@IntegrationTest
class NodeOverTlsTest {
    private static final String HOST = new LoopbackNetwork().address(1);

    @TempDir
    Path directory;

    private final TestCa ca = new TestCa("clients");

    @Test
    void shouldServeNothingSecretAtPlainPorts() throws Exception {
        ca.issue(HOST).write(directory.resolve("api"), "");
        TestCa members = new TestCa("members");
        members.issue(HOST).write(directory.resolve("members"), TestCa.bundle(members));
        Map<String, String> environment = Map.of(
                "TEPUI_ADDRESS", HOST,
                "TEPUI_DATA_DIR", directory.resolve("data").toString(),
                "TEPUI_TLS_DIR", directory.resolve("api").toString(),
                "TEPUI_MEMBER_TLS_DIR", directory.resolve("members").toString(),
                "TEPUI_PLAIN_PORT", "Closed");
        try (NodeInProcess node = NodeInProcess.start(environment);
                HttpClient client =
                        HttpClient.newBuilder().sslContext(ca.trusted(members)).build()) {
            node.awaitServing();
            assertThat(get(client, "https://" + HOST + ":8443/").statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> get(client, "http://" + HOST + ":8000/")).isInstanceOf(ConnectException.class);
            assertThat(get(client, "http://" + HOST + ":8020/v1/status").statusCode())
                    .isEqualTo(403);
            assertThat(get(client, "http://" + HOST + ":8020/ready").statusCode())
                    .isEqualTo(200);
            assertThat(get(client, "http://" + HOST + ":8020/metrics").body())
                    .contains("tepui_certificate_expiry_seconds{use=\"members\",}");
            JsonObject status = new JsonObject(
                    get(client, "https://" + HOST + ":8021/v1/status").body());
            assertThat(status.getJsonObject("tls").getJsonObject("members").getString("plain"))
                    .isEqualTo("Closed");
        }
    }

    private static HttpResponse<String> get(HttpClient client, String url) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
