package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Members of a release that run out of memory on their log, at every start, recover by upgrading. */
@Slow
@SystemTest
@Timeout(900)
class UpgradeRecoveryTest {

    private static final String TABLE = "large";
    private static final Map<String, AttributeValue> KEY = Map.of("pk", AttributeValue.fromS("item"));
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final int INCREMENTS = 600;

    private final ProjectFiles present = ProjectFiles.find();
    private ProjectFiles released;
    private StandalonePool pool;
    private DynamoDbClient client;

    @BeforeEach
    void start(@TempDir Path directory) {
        Prerequisites.orSkip(() -> released = ReleasedBinary.of("88a75d3f6"));
        pool = StandalonePool.start(released, directory, 3, options(released));
        client = DynamoDbClients.of(uri(0));
        client.createTable(table -> table.tableName(TABLE)
                .attributeDefinitions(AttributeDefinition.builder()
                        .attributeName("pk")
                        .attributeType("S")
                        .build())
                .keySchema(KeySchemaElement.builder()
                        .attributeName("pk")
                        .keyType("HASH")
                        .build())
                .billingMode(BillingMode.PAY_PER_REQUEST)
                .streamSpecification(stream -> stream.streamEnabled(true).streamViewType("NEW_AND_OLD_IMAGES")));
        await().atMost(PATIENCE)
                .until(() -> client.describeTable(table -> table.tableName(TABLE))
                                .table()
                                .tableStatus()
                        == TableStatus.ACTIVE);
        update("SET v = :v", AttributeValue.fromS("x".repeat(390_000)));
    }

    @AfterEach
    void stop() {
        if (pool != null) {
            pool.close();
            client.close();
        }
    }

    @Test
    void shouldRecoverFromAnUpdateThatCopiesALargeValue() {
        String copies =
                IntStream.range(0, 400).mapToObj(i -> "a" + i + "=v").collect(Collectors.joining(",", "SET ", ""));
        try (DynamoDbClient once = DynamoDbClients.withoutRetries(uri(0))) {
            assertThatThrownBy(() -> once.updateItem(
                            item -> item.tableName(TABLE).key(KEY).updateExpression(copies)))
                    .isInstanceOf(SdkException.class);
        }
        await().atMost(PATIENCE)
                .until(() -> IntStream.range(0, 3).filter(this::isOutOfMemory).count() >= 2);

        IntStream.range(0, 3).forEach(member -> pool.restart(member, present, options(present)));

        IntStream.range(0, 3)
                .forEach(member -> assertThat(itemOn(member).keySet()).containsOnly("pk", "v"));
    }

    @Test
    void shouldRecoverAMemberThatCannotCatchUp() {
        pool.kill(2);
        IntStream.range(0, INCREMENTS).forEach(i -> update("ADD n :v", AttributeValue.fromN("1")));
        pool.restart(2, released, options(released));
        await().atMost(PATIENCE).until(() -> isOutOfMemory(2));

        pool.restart(2, present, options(present));

        assertThat(itemOn(2).get("n").n()).isEqualTo(Integer.toString(INCREMENTS));

        // Different releases have applied the same entries.
        for (int member = 0; member < 2; member++) {
            pool.restart(member, present, options(present));
            pool.awaitReady(member);
        }
        ReplicaVerification.assertEqualReplicas(pool);
    }

    private boolean isOutOfMemory(int member) {
        return pool.log(member).contains("OutOfMemoryError");
    }

    private void update(String expression, AttributeValue value) {
        client.updateItem(item -> item.tableName(TABLE)
                .key(KEY)
                .updateExpression(expression)
                .expressionAttributeValues(Map.of(":v", value)));
    }

    private Map<String, AttributeValue> itemOn(int member) {
        pool.awaitReady(member);
        try (DynamoDbClient own = DynamoDbClients.of(uri(member))) {
            return own.getItem(item -> item.tableName(TABLE).key(KEY)).item();
        }
    }

    private URI uri(int member) {
        InetSocketAddress address = pool.addresses().get(member);
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    /** The heap of a default pod. */
    private static List<String> options(ProjectFiles project) {
        return Stream.concat(project.fastStartOptions().stream(), Stream.of("-Xmx256m"))
                .toList();
    }
}
