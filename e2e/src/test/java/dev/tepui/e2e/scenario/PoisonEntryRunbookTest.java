package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.project.Terminal;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Both ways past a poison entry. A large transaction is such an entry for members whose heap is far too small. */
@SystemTest
class PoisonEntryRunbookTest {
    private static final String TABLE = "large";
    private static final int ITEMS = 35;
    private static final String POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default}
            spec:
              replicationGroups: 1
              zones: [{name: a}, {name: b}, {name: c}]
              podTemplate:
                spec:
                  containers:
                  - {name: storage-node, env: [{name: _JAVA_OPTIONS, value: -Xms48m -Xmx%dm}]}
            """;

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private Terminal terminal;
    private String namespace;

    @Slow
    @ClusterTest
    @Timeout(value = 12, unit = TimeUnit.MINUTES)
    void shouldRejectOneEntryAndApplyAnotherWithMoreMemory(TestCluster shared) throws IOException {
        ExternalCommand.require("kubectl", ExternalCommand.isInstalled("kubectl"));
        cluster = shared;
        terminal = new Terminal(Files.writeString(
                directory.resolve("profile"),
                "export KUBECONFIG=" + cluster.kubeconfig() + " KUBECACHEDIR=" + directory.resolve("cache") + "\n"));
        namespace = cluster.uniqueName("poison");
        kubectl("create namespace " + namespace);
        try {
            createItems();

            String message = poison("rejected");
            terminal.run(message.substring(message.indexOf("kubectl annotate")));
            assertAttributes("pk", "v");

            poison("applied");
            apply(POOL.formatted(256));
            assertAttributes("pk", "v", "applied");
        } finally {
            kubectl("delete namespace " + namespace);
        }
    }

    private void createItems() {
        apply(String.join(
                "---\n",
                Manifests.credentials(TestCluster.POOL),
                POOL.formatted(48),
                Manifests.tableWithStream(TABLE)));
        kubectl("wait table.tepui.dev/" + TABLE + " --for=condition=Ready --timeout=180s");
        awaitServing();
        try (DynamoDbClient client = DynamoDbClients.of(cluster.cluster().endpoint(namespace, TestCluster.POOL))) {
            for (int id = 0; id < ITEMS; id++) {
                Map<String, AttributeValue> item = Map.of("pk", fromS("item" + id), "v", fromS("x".repeat(390_000)));
                client.putItem(request -> request.tableName(TABLE).item(item));
            }
        }
    }

    /** Adds an attribute to all items, and returns the message that offers the rejection. */
    private String poison(String attribute) {
        List<TransactWriteItem> updates = IntStream.range(0, ITEMS)
                .mapToObj(id -> TransactWriteItem.builder()
                        .update(update -> update.tableName(TABLE)
                                .key(Map.of("pk", fromS("item" + id)))
                                .updateExpression("ADD " + attribute + " :one")
                                .expressionAttributeValues(Map.of(":one", fromN("1"))))
                        .build())
                .toList();
        try (DynamoDbClient client =
                DynamoDbClients.withoutRetries(cluster.cluster().endpoint(namespace, TestCluster.POOL))) {
            assertThatThrownBy(() -> client.transactWriteItems(request -> request.transactItems(updates)))
                    .isInstanceOf(SdkException.class);
        }
        return patiently()
                .until(
                        () -> condition("PoisonEntry", "message"),
                        message -> message.contains(" on " + TABLE) && message.contains("kubectl annotate"));
    }

    private void assertAttributes(String... names) {
        awaitServing();
        try (DynamoDbClient client = DynamoDbClients.of(cluster.cluster().endpoint(namespace, TestCluster.POOL))) {
            assertThat(client.scanPaginator(request -> request.tableName(TABLE).consistentRead(true)).items().stream()
                            .map(Map::keySet))
                    .hasSize(ITEMS)
                    .containsOnly(Set.of(names));
        }
    }

    private void awaitServing() {
        patiently().until(() -> condition("Ready", "reason"), "Serving"::equals);
        assertThat(condition("PoisonEntry", "reason")).isEmpty();
    }

    private String condition(String type, String field) {
        return kubectl("get storagepool default -o jsonpath='{.status.conditions[?(@.type==\"%s\")].%s}'"
                        .formatted(type, field))
                .strip();
    }

    private void apply(String manifests) {
        kubectl("apply --server-side -f - <<'END'\n" + manifests + "END\n");
    }

    private String kubectl(String arguments) {
        return terminal.run("kubectl --namespace " + namespace + " " + arguments);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofSeconds(2));
    }
}
