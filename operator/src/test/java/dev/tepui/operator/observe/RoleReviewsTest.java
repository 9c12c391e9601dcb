package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.tepui.operator.observe.RoleReviews.Subject;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the review requests against an HTTP server that simulates the API server. */
class RoleReviewsTest {
    private static final String RESPONSE = """
            {"apiVersion": "authorization.k8s.io/v1", "kind": "LocalSubjectAccessReview",
             "status": {"allowed": true}}""";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Subject WEB = new Subject("front", "web");

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile int status = 201;
    private HttpServer server;
    private KubernetesClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            asked.add(exchange.getRequestURI().getPath() + " " + body);
            byte[] response = RESPONSE.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        server.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .build())
                .build();
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @Test
    void shouldSendTheGroupsOfAServiceAccount() {
        assertThat(new RoleReviews(client, PATIENCE).isAllowed(WEB, "shop", new ResourceAttributes()))
                .isTrue();
        assertThat(asked)
                .singleElement()
                .asString()
                .startsWith("/apis/authorization.k8s.io/v1/namespaces/shop/localsubjectaccessreviews ")
                .contains("\"system:serviceaccount:front:web\"")
                .contains("[\"system:serviceaccounts\",\"system:serviceaccounts:front\",\"system:authenticated\"]");
    }

    @Test
    void shouldFailFastWhenTheApiServerIsUnhealthy() {
        status = 503;
        RoleReviews reviews = new RoleReviews(client, PATIENCE);

        assertThatThrownBy(() -> reviews.isAllowed(WEB, "shop", new ResourceAttributes()))
                .isInstanceOf(KubernetesClientException.class);
        assertThat(asked).as("the client's own way is to try for 20 seconds").hasSize(1);
    }
}
