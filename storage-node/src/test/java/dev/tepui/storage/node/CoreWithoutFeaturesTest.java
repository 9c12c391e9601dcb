package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.stored.Client;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a member that registers no feature. */
@Independent
@Timeout(120)
@IntegrationTest
class CoreWithoutFeaturesTest {
    private static final String ADDRESS = new LoopbackNetwork().address(1);
    private static final NodeExtension NO_FEATURES = new NodeExtension() {
        @Override
        public boolean hasFeatures() {
            return false;
        }
    };

    private final Client client = new Client(ADDRESS);

    @Test
    void shouldServeTablesItemsAndIndexes(@TempDir Path data) {
        JsonObject item = new JsonObject("{\"id\": {\"S\": \"a\"}, \"city\": {\"S\": \"Lima\"}}");
        JsonObject orders = JsonObject.of("TableName", "orders");
        Map<String, String> environment = Map.of("TEPUI_ADDRESS", ADDRESS, "TEPUI_DATA_DIR", data.toString());
        try (NodeInProcess _ = NodeInProcess.start(environment, NO_FEATURES).awaitServing()) {
            client.order("CreateTable", new JsonObject("""
                    {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
                     "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"},
                                              {"AttributeName": "city", "AttributeType": "S"}],
                     "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
                     "GlobalSecondaryIndexes": [{"IndexName": "by-city", "Projection": {"ProjectionType": "ALL"},
                                                 "KeySchema": [{"AttributeName": "city", "KeyType": "HASH"}]}]}"""));
            eventually(() -> client.order("PutItem", orders.copy().put("Item", item)));

            assertThat(client.order("Scan", orders.copy().put("ConsistentRead", true))
                            .getJsonArray("Items"))
                    .containsExactly(item);
            eventually(() -> assertThat(client.order("Scan", orders.copy().put("IndexName", "by-city"))
                            .getJsonArray("Items"))
                    .containsExactly(item));
            assertThat(client.admin("GET", "/v1/tables/orders", "")).contains("by-city");
            for (String operation :
                    List.of("ListBackups", "ListExports", "ListStreams", "ListGlobalTables", "ExecuteStatement")) {
                assertThat(client.ask(operation, new JsonObject()).getString("__type"))
                        .as(operation)
                        .endsWith("UnknownOperationException");
            }

            client.order("DeleteTable", orders);
            eventually(() -> assertThat(
                            client.order("ListTables", new JsonObject()).getJsonArray("TableNames"))
                    .isEmpty());
        }
    }

    private static void eventually(Runnable assertion) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion::run);
    }
}
