package dev.tepui.storage.wire.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpClientsTest {
    @Test
    void shouldFollowANameThatIsInConstantUseToItsNewAddress(@TempDir Path directory) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 service\n");
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions()
                        .setHostsPath(hosts.toString())
                        .setHostsRefreshPeriod(1)));
        try {
            int port = serve(vertx, "127.0.0.1", 0);
            serve(vertx, "127.0.0.2", port);
            HttpClient client =
                    HttpClients.builder(vertx, new HttpClientOptions()).build();
            assertThat(call(client, port)).isEqualTo("127.0.0.1");

            Files.writeString(hosts, "127.0.0.2 service\n");

            await().atMost(Duration.ofSeconds(30)).until(() -> call(client, port), "127.0.0.2"::equals);
        } finally {
            vertx.close().await();
        }
    }

    private static int serve(Vertx vertx, String address, int port) {
        return vertx.createHttpServer()
                .requestHandler(request -> request.response().end(address))
                .listen(port, address)
                .await()
                .actualPort();
    }

    private static String call(HttpClient client, int port) {
        return client.request(new RequestOptions().setHost("service").setPort(port))
                .compose(request -> request.send().compose(response -> response.body()))
                .await()
                .toString();
    }
}
