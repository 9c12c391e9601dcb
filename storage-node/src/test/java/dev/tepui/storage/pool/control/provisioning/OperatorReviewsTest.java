package dev.tepui.storage.pool.control.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests access and token reviews against a fake operator HTTP server. */
@Timeout(60)
@IntegrationTest
class OperatorReviewsTest {
    private static final List<Grant> GRANTS =
            List.of(new Grant(Permission.READ_ITEMS, "orders"), new Grant(Permission.LIST_TABLES, null));

    private final Vertx vertx = Vertx.vertx();
    private volatile int status = 200;
    private volatile String response;
    private volatile String seen;
    private OperatorConnection connection;
    private OperatorReviews reviews;

    @BeforeEach
    void start() throws Exception {
        HttpServer operator = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    seen = request.method() + " " + request.path() + " " + body;
                    request.response().setStatusCode(status).end(response);
                }))
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        connection = new OperatorConnection(
                vertx, URI.create("http://127.0.0.1:" + operator.actualPort() + "/pool"), () -> "", null);
        reviews = new OperatorReviews(connection, 60_000, () -> Tenants.NONE);
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private List<Boolean> ask() {
        return reviews.ask("system:serviceaccount:shop:web", GRANTS)
                .toCompletableFuture()
                .join();
    }

    @Test
    void shouldSendAllGrantsInOneRequest() {
        response = "{\"answers\": [true, false]}";

        assertThat(ask()).containsExactly(true, false);
        assertThat(seen)
                .isEqualTo("POST /pool/rights {\"user\":\"system:serviceaccount:shop:web\",\"questions\":["
                        + "{\"verb\":\"read\",\"resource\":\"tables\",\"subresource\":\"items\",\"table\":\"orders\"},"
                        + "{\"verb\":\"list\",\"resource\":\"tables\",\"subresource\":\"\"}]}");
    }

    @Test
    void shouldRejectUnexpectedResponses() {
        for (String other : List.of("", "[]", "{}", "{\"answers\": [true]}", "{\"answers\": true}")) {
            response = other;
            assertThatThrownBy(this::ask).as(other).hasCauseInstanceOf(Groups.UnavailableException.class);
        }
        response = "{\"answers\": [\"true\", 1]}";
        assertThat(ask()).as("what is not true").containsExactly(false, false);
        response = "{\"answers\": [true, true]}";
        status = 503;
        assertThatThrownBy(this::ask).hasCauseInstanceOf(Groups.UnavailableException.class);
    }

    @Test
    void shouldReviewAToken() {
        response = "{\"answers\": [false]}";
        assertThat(reviews.isValid("a.b.c").toCompletableFuture().join()).isFalse();
        assertThat(seen).isEqualTo("POST /pool/tokenreviews {\"token\":\"a.b.c\"}");

        status = 404;
        assertThatThrownBy(() -> reviews.isValid("a.b.c").toCompletableFuture().join())
                .as("an operator of an earlier release")
                .hasCauseInstanceOf(Groups.UnavailableException.class);
    }
}
