package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The requests that a browser sends for a web page. The Host header names the page, as after DNS rebinding. */
@Timeout(60)
@IntegrationTest
class WebPagesTest {
    private static final String FOREIGN = "http://example.com:8000";
    private static final String PREFLIGHT = "OPTIONS / HTTP/1.1\r\nAccess-Control-Request-Method: POST";
    private static final String LIST = "POST / HTTP/1.1\r\nX-Amz-Target: DynamoDB_20120810.ListTables\r\n"
            + "Content-Type: " + AuthenticatingServer.JSON;

    private final AuthenticatingServer server = new AuthenticatingServer();

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "OBSERVE"})
    void shouldDenyEveryRequestOfAForeignPageUnlessAuthenticationIsRequired(Mode mode) throws IOException {
        server.set(mode);

        for (String head : List.of(
                PREFLIGHT,
                LIST,
                LIST + "\r\nExpect: 100-continue",
                "POST / HTTP/1.1\r\nContent-Type: text/plain",
                "POST / HTTP/1.1\r\nContent-Type: " + AuthenticatingServer.FORM,
                "GET /credentials HTTP/1.1")) {
            RawConnection.Response response = send(head, FOREIGN);

            assertThat(response.status()).as(head).isEqualTo(400);
            assertThat(response.text()).as(head).contains("AccessDeniedException", "--allow-origin");
            assertThat(response.headers().keySet()).as(head).noneMatch(name -> name.startsWith("access-control"));
        }
    }

    @Test
    void shouldServeAPageOnLocalhost() throws IOException {
        server.set(Mode.OBSERVE);

        RawConnection.Response response = send(LIST, "http://localhost:5173");

        assertThat(response.text()).isEqualTo("{\"TableNames\":[]}");
        assertThat(response.header("access-control-allow-origin")).isEqualTo("*");
    }

    @Test
    void shouldLetAnyPageAuthenticateIfAuthenticationIsRequired() throws IOException {
        RawConnection.Response unsigned = send(LIST, FOREIGN);

        assertThat(send(PREFLIGHT, FOREIGN).header("access-control-allow-methods"))
                .isEqualTo("POST");
        assertThat(unsigned.text()).contains("MissingAuthenticationTokenException");
        assertThat(unsigned.header("access-control-allow-origin")).isEqualTo("*");
    }

    private RawConnection.Response send(String head, String origin) throws IOException {
        try (RawConnection browser = new RawConnection(server.ports().getFirst(), Duration.ofSeconds(20))) {
            return browser.send(head + "\r\nHost: example.com:8000\r\nOrigin: " + origin
                            + "\r\nContent-Length: 2\r\n\r\n{}")
                    .read();
        }
    }
}
