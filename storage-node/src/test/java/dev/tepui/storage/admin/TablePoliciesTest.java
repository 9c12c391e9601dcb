package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests the policies that a Table resource declares. */
class TablePoliciesTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");
    private static final String RIGHT = policy("dynamodb:GetItem");
    private static final String WRONG = policy("dynamodb:GetItems");
    private static final String PROBLEM = "Statement[0].Action: \"dynamodb:GetItems\" is not a DynamoDB action";

    private static final String TABLE = """
            {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""";

    private final InMemoryPool pool = new InMemoryPool();
    private final TableAdmin admin = new TableAdmin(
            pool,
            new Backups(pool, () -> "pool", false, () -> 5, FakePoolTime.of(pool::nowMillis), () -> 1),
            FullTableStates.of(() -> null, pool, new FakePoolTime(OptionalLong::empty), pool::current),
            new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS)));

    private static String policy(String action) {
        return "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"" + action
                + "\", \"Resource\": \"*\"}}";
    }

    /** The other changes are still applied. The operator's tests read the same golden files. */
    @Test
    void shouldKeepTheOldPolicyWhenTheNewOneIsWrong() throws IOException {
        assertThat(put(RIGHT, false).getJsonObject("definition").getString("ResourcePolicy"))
                .isEqualTo(RIGHT);

        JsonObject state = put(Buffer.buffer(Files.readString(GOLDEN.resolve("put-table-with-policies.json"))));

        JsonObject expected = new JsonObject(Files.readString(GOLDEN.resolve("table-state-with-policies.json")));
        assertThat(state.getJsonObject("policies")).isEqualTo(expected.getJsonObject("policies"));
        assertThat(state.getJsonObject("definition")).isEqualTo(expected.getJsonObject("definition"));
    }

    @Test
    void shouldNotCreateATableWhosePolicyIsWrong() {
        AdminResponse response = respondTo(declaration(WRONG, false));

        assertThat(response.status()).isEqualTo(400);
        assertThat(new JsonObject(Buffer.buffer(response.body())).getString("message"))
                .contains(PROBLEM);
        assertThat(admin.get("orders").toCompletableFuture().join().status()).isEqualTo(404);
    }

    @Test
    void shouldRemovePoliciesThatAreNoLongerDeclared() {
        put(RIGHT, false);

        assertThat(put("", false).getJsonObject("definition").containsKey("ResourcePolicy"))
                .isFalse();
    }

    /** Declares the table and returns the response. */
    private JsonObject put(String policy, boolean isProtected) {
        return put(declaration(policy, isProtected));
    }

    private static Buffer declaration(String policy, boolean isProtected) {
        JsonObject definition =
                new JsonObject(TABLE).put("ResourcePolicy", policy).put("DeletionProtectionEnabled", isProtected);
        return new JsonObject()
                .put("resource", "a-resource")
                .put("definition", definition)
                .toBuffer();
    }

    private JsonObject put(Buffer body) {
        AdminResponse response = respondTo(body);
        assertThat(response.status()).isEqualTo(200);
        return new JsonObject(Buffer.buffer(response.body()));
    }

    private AdminResponse respondTo(Buffer body) {
        return admin.put("orders", AdminJson.putTable(body))
                .toCompletableFuture()
                .join();
    }
}
