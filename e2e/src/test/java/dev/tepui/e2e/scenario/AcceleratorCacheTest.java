package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DaxClients;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Unmodified DAX clients on a pool with the cache. The tests print rates, but do not assert them. */
@SystemTest
@Timeout(120)
class AcceleratorCacheTest {
    private static final int ITEMS = 10;

    /** Far more than the burst capacity of five read units. */
    private static final int READS = Integer.getInteger("reads", 10_000);

    @TempDir
    static Path directory;

    private static StandalonePool pool;
    private static DynamoDbClient ordinary;

    @BeforeAll
    static void start() {
        ProjectFiles project = ProjectFiles.find();
        pool = StandalonePool.start(
                project,
                directory,
                3,
                project.fastStartOptions(),
                addresses -> Map.of("TEPUI_ACCELERATOR", "true", "TEPUI_CACHE_STALENESS_MILLIS", "1000"));
        ordinary = DynamoDbClients.of(uri("http", 8000));
    }

    @AfterAll
    static void stop() {
        ordinary.close();
        pool.close();
    }

    private static URI uri(String scheme, int port) {
        return URI.create(scheme + "://" + pool.addresses().getFirst().getHostString() + ":" + port);
    }

    private static Map<String, AttributeValue> key(int number) {
        return Map.of("pk", AttributeValue.fromS(Integer.toString(number)));
    }

    private static String tableWithFiveReadUnits(String name) {
        ordinary.createTable(table -> table.tableName(name)
                .attributeDefinitions(AttributeDefinition.builder()
                        .attributeName("pk")
                        .attributeType("S")
                        .build())
                .keySchema(KeySchemaElement.builder()
                        .attributeName("pk")
                        .keyType("HASH")
                        .build())
                .provisionedThroughput(units -> units.readCapacityUnits(5L).writeCapacityUnits(100L)));
        ordinary.waiter().waitUntilTableExists(table -> table.tableName(name), DynamoDbClients::pollQuickly);
        IntStream.range(0, ITEMS)
                .forEach(number -> ordinary.putItem(put -> put.tableName(name).item(key(number))));
        return name;
    }

    @Test
    void shouldServeTheJavaClientBeyondTheCapacityOfItsTable() {
        String table = tableWithFiveReadUnits("java");
        try (DynamoDbClient dax = DaxClients.withoutRetries(uri("dax", 8111));
                ExecutorService threads = Executors.newFixedThreadPool(ITEMS)) {
            assertThat(dax.getItem(get -> get.tableName(table).key(key(0))).hasItem())
                    .isTrue();
            long begin = System.nanoTime();
            IntStream.range(0, ITEMS)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> read(dax, table, key(number)), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
            System.out.println("Java, reads per second: " + READS * 1_000_000_000L / (System.nanoTime() - begin));
        }
    }

    private static void read(DynamoDbClient dax, String table, Map<String, AttributeValue> key) {
        for (int i = 0; i < READS / ITEMS; i++) {
            assertThat(dax.getItem(get -> get.tableName(table).key(key)).item()).isEqualTo(key);
        }
    }

    @Test
    void shouldServeTheJavaScriptClientBeyondTheCapacityOfItsTable() throws IOException {
        ExternalCommand.require("the client of DAX for JavaScript", JavaScript.isInstalled());
        JavaScript.script("dax-cache.mjs");
        Map<String, String> credentials = Map.of(
                "AWS_ACCESS_KEY_ID", DynamoDbClients.KEY_ID, "AWS_SECRET_ACCESS_KEY", DynamoDbClients.KEY_SECRET);

        ExternalCommand.Output output = new ExternalCommand("node", credentials, JavaScript.DIRECTORY)
                .run(List.of(
                        "dax-cache.mjs",
                        uri("dax", 8111).toString(),
                        tableWithFiveReadUnits("javascript"),
                        "" + READS));

        System.out.println(
                "JavaScript, " + output.ok().shows("reads per second").text());
    }

    @Test
    void shouldShowOwnTransactionsAtOnceAndOtherWritesSoon() {
        String table = tableWithFiveReadUnits("fresh");
        try (DynamoDbClient dax = DaxClients.ofOneAddress(uri("dax", 8111))) {
            assertThat(query(dax, table, 20)).isZero();
            dax.transactWriteItems(request -> request.transactItems(IntStream.range(20, 30)
                    .mapToObj(number -> TransactWriteItem.builder()
                            .put(put -> put.tableName(table).item(key(number)))
                            .build())
                    .toList()));
            assertThat(query(dax, table, 20)).isOne();

            ordinary.deleteItem(delete -> delete.tableName(table).key(key(20)));
            await().until(() -> query(dax, table, 20) == 0);
        }
    }

    private static int query(DynamoDbClient dax, String table, int number) {
        return dax.query(query -> query.tableName(table)
                        .keyConditionExpression("pk = :k")
                        .expressionAttributeValues(Map.of(":k", key(number).get("pk"))))
                .count();
    }
}
