package dev.tepui.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the operator and the storage node run with only the contents of their images. */
@Tag("system")
class RunningImagesTest {
    private static final long PID = ProcessHandle.current().pid();

    /** The images listen on the standard ports, so builds that share a machine need different addresses. */
    private static final String ADDRESS = "127.65.%d.%d".formatted(PID / 250 % 250, 1 + PID % 250);

    private static final Duration START = Duration.ofSeconds(120);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Test
    void aStorageNodeShouldServeAndStop() throws Exception {
        // In this mode, the JVM exits if it cannot use the AOT cache.
        assertServesAndStops(
                ImageFile.storageNode(), Map.of("TEPUI_ADDRESS", ADDRESS, "JAVA_TOOL_OPTIONS", "-XX:AOTMode=on"));
    }

    /** The operator's image stands in for a public one with Java. */
    @Test
    void aStorageNodeShouldRunOnABaseImageFromAFile(@TempDir Path directory) throws Exception {
        String base = "tar://" + ImageFile.operator().tarball();

        Images.Built built = Images.onBaseImage(
                        Checkout.aroundModule(), base, directory.resolve("work"), directory.resolve("images"))
                .storageNode(directory.resolve("unused.aot"));

        ImageFile image = new ImageFile(built.name(), built.tarball());
        assertThat(ImageFileTest.texts(image.config().path("Entrypoint")))
                .startsWith("java")
                .noneMatch(option -> option.contains("AOTCache"));
        assertThat(built.billOfMaterials()).content().contains(base).doesNotContain("pkg:deb/");
        assertServesAndStops(image, Map.of("TEPUI_ADDRESS", ADDRESS));
    }

    private static void assertServesAndStops(ImageFile image, Map<String, String> variables) throws Exception {
        try (Container node = Container.start(image, List.of("/tmp", "/var/lib/tepui"), variables)) {
            await().atMost(START)
                    .failFast(
                            "the node has ended",
                            () -> assertThat(node.isAlive()).as(node.output()).isTrue())
                    .until(() -> status(request(8020, "/ready").build()) == 200);

            HttpResponse<String> tables = HTTP.send(
                    request(8000, "/")
                            .header("X-Amz-Target", "DynamoDB_20120810.ListTables")
                            .header("Content-Type", "application/x-amz-json-1.0")
                            .POST(HttpRequest.BodyPublishers.ofString("{}"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(tables.body()).isEqualTo("{\"TableNames\":[]}");
            assertThat(tables.statusCode()).isEqualTo(200);

            HttpResponse<String> reset = HTTP.send(
                    request(8000, "/_tepui/reset")
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(reset.body()).contains("UnknownOperationException");

            assertThat(node.stop()).as(node.output()).isZero();
            assertThat(node.output()).contains("stopped durationMillis=");
        }
    }

    @Test
    void theStorageNodeImageShouldRunTheStandaloneServer() throws Exception {
        Files.copy(
                Path.of("../examples/orders.yaml"),
                ImageFile.storageNode().root().resolve("orders.yaml"),
                StandardCopyOption.REPLACE_EXISTING);
        String[] arguments = {"serve", "--bind", ADDRESS, "--port", "8001", "--apply", "/orders.yaml"};
        try (Container server = Container.start(ImageFile.storageNode(), List.of("/tmp"), Map.of(), arguments)) {
            await().atMost(START)
                    .failFast(
                            "the server has ended",
                            () -> assertThat(server.isAlive())
                                    .as(server.output())
                                    .isTrue())
                    .until(() -> server.output().contains("Tepui is serving at http://" + ADDRESS + ":8001"));

            assertThat(status(request(8001, "/_tepui/reset")
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build()))
                    .isEqualTo(204);
            assertThat(server.stop()).as(server.output()).isZero();
        }
    }

    @Test
    void theOperatorShouldSayThatThereIsNoCluster() throws Exception {
        // Nothing listens on port 1 of this machine.
        try (Container operator = Container.start(
                ImageFile.operator(),
                List.of("/tmp"),
                Map.of("KUBERNETES_MASTER", "http://" + ADDRESS + ":1", "QUARKUS_HTTP_HOST", ADDRESS))) {
            assertThat(operator.awaitExit()).as(operator.output()).isEqualTo(3);
            assertThat(operator.output()).contains("cannot reach the Kubernetes API", "url=http://" + ADDRESS + ":1");
        }
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + ADDRESS + ":" + port + path));
    }

    /** Returns the response status, or 0 if the server is not listening yet. */
    private static int status(HttpRequest request) throws IOException, InterruptedException {
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (ConnectException e) {
            return 0;
        }
    }
}
