package dev.tepui.storage.pool.control.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the pool sends its token only to the operator, not to an impostor at the operator's address. */
@Timeout(60)
@IntegrationTest
class OperatorOverTlsTest {
    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger heard = new AtomicInteger();
    private final TestCa ca = new TestCa("operator");
    private Path trusted;
    private NodeTls member;

    @BeforeEach
    void start() throws IOException {
        trusted = Files.writeString(directory.resolve("ca.crt"), TestCa.bundle(ca));
        member = new NodeTls(new NodeTls.Locations(null, null, trusted), "127.0.0.1");
    }

    @AfterEach
    void stop() throws Exception {
        vertx.close().await(10, TimeUnit.SECONDS);
    }

    /** Calls an operator that has this certificate. */
    private int call(TestCa.Issued certificate) throws Exception {
        Path files = Files.createTempDirectory(directory, "operator");
        certificate.write(files, "");
        NodeTls operator = new NodeTls(new NodeTls.Locations(files, null, null), "127.0.0.1");
        HttpServer server = vertx.createHttpServer(
                        new TlsPort(0, operator.apiKey(), true).secure(new HttpServerOptions().setHost("127.0.0.1")))
                .requestHandler(request -> {
                    heard.incrementAndGet();
                    request.response().end("{}");
                })
                .listen()
                .await(10, TimeUnit.SECONDS);
        URI url = URI.create("https://127.0.0.1:" + server.actualPort() + "/pools/default");
        try (OperatorConnection connection = new OperatorConnection(vertx, url, () -> "s3cret", member.operator())) {
            return connection
                    .call(HttpMethod.POST, "/tables", MultiMap.caseInsensitiveMultiMap(), Buffer.buffer("{}"), 10_000)
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS)
                    .status();
        }
    }

    @Test
    void shouldTrustTheCasCurrentlyInTheFile() throws Exception {
        TestCa next = new TestCa("operator");
        assertThat(call(ca.issue("127.0.0.1"))).isEqualTo(200);
        assertNotCalled(next.issue("127.0.0.1"));
        assertNotCalled(ca.issue("127.0.0.2"));
        Files.writeString(trusted, TestCa.bundle(next));
        member.poll();
        assertThat(call(next.issue("127.0.0.1"))).isEqualTo(200);
        assertNotCalled(ca.issue("127.0.0.1"));
    }

    private void assertNotCalled(TestCa.Issued certificate) {
        int before = heard.get();
        assertThatThrownBy(() -> call(certificate)).hasCauseInstanceOf(Groups.UnavailableException.class);
        assertThat(heard).hasValue(before);
    }
}
