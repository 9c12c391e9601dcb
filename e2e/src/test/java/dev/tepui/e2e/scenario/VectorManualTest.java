package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Tests that the examples in {@code docs/vector-search.md} create an index and find the page that they write. */
@SystemTest
class VectorManualTest {
    private static final String PAGE = "docs/vector-search.md";
    private static final String PROGRAM = "manual-vectors.mjs";

    /** The code that the reader supplies: a text and an embedding model. */
    private static final String OF_THE_READER = """
            const text = 'Send it back within thirty days.';
            async function embed(text) {
              return Array.from({ length: 768 }, (_, i) => text.charCodeAt(i % text.length) / 100);
            }
            """;

    @ClusterTest
    void shouldFindThePageThatTheManualWrites(TestCluster cluster) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());
        GenericKubernetesResource table =
                Serialization.unmarshal(ManualCommands.code(PAGE, "yaml"), GenericKubernetesResource.class);
        Files.writeString(JavaScript.DIRECTORY.resolve(PROGRAM), OF_THE_READER + ManualCommands.code(PAGE, "js"));
        ExternalCommand program = new ExternalCommand(
                "node",
                Map.of(
                        "AWS_ENDPOINT_URL_DYNAMODB",
                        cluster.endpoint().toString(),
                        "AWS_REGION",
                        "us-east-1",
                        "AWS_ACCESS_KEY_ID",
                        DynamoDbClients.KEY_ID,
                        "AWS_SECRET_ACCESS_KEY",
                        DynamoDbClients.KEY_SECRET),
                JavaScript.DIRECTORY);
        try {
            cluster.apply(table);
            cluster.awaitReady(table);

            // The index is updated asynchronously.
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> program.run(List.of(PROGRAM)).ok().shows("Return what does not fit"));
        } finally {
            cluster.remove(table);
        }
    }
}
