package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.RawConnection;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests of web pages to an admin port behind a port forward. It has no routes, so an allowed request gets 404. */
@Timeout(60)
@IntegrationTest
class AdminWebPagesTest {
    private final Vertx vertx = Vertx.vertx();
    private int port;

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void shouldDenyForeignPagesAlsoAfterDnsRebinding() throws IOException {
        start(null);

        assertThat(status("POST /v1/form", "Host: localhost:8020\r\nOrigin: https://example.com"))
                .isEqualTo(403);
        assertThat(status("GET /metrics", "Host: example.com:8020")).isEqualTo(403);
        assertThat(status("GET /v1/status", "Host: example.com\r\nAuthorization: Bearer any"))
                .isEqualTo(403);
    }

    @Test
    void shouldServeTheMembersOwnHostsAndAnyHostWithTheToken(@TempDir Path files) throws IOException {
        start(Files.writeString(files.resolve("token"), "s3cret"));

        for (String host : List.of("localhost:8020", "192.0.2.1:8020", "[2001:db8::1]:8020", "a-0.shop.svc")) {
            assertThat(status("GET /metrics", "Host: " + host)).as(host).isEqualTo(404);
        }
        assertThat(status("GET /v1/status", "Host: example.com\r\nAuthorization: Bearer s3cret"))
                .isEqualTo(404);
    }

    private void start(Path tokenOrNull) {
        VirtualTime time = new VirtualTime();
        AdminServer.Guard guard = new AdminServer.Guard(
                new AdminServer.Identity("a-0", "a-0.shop.svc", "a", "default", "0.1.0"),
                new AdminToken(tokenOrNull, time),
                Optional::empty,
                TlsExample::state);
        port = new AdminServer(vertx, new AdminRoutes(), guard, new ServiceReadiness(time::nowMillis))
                .start("127.0.0.1", 0, null)
                .toCompletableFuture()
                .join()
                .getFirst();
    }

    private int status(String line, String headers) throws IOException {
        try (RawConnection client = new RawConnection(port, Duration.ofSeconds(20))) {
            return client.send(line + " HTTP/1.1\r\n" + headers + "\r\n\r\n")
                    .read()
                    .status();
        }
    }
}
