package dev.tepui.storage.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.admin.KeptState;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** A kept table, and the stream of a dropped one. */
final class StoredDeletions {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final JsonObject ITEM = StoredContent.json("{'id': {'S': 'still here'}}");
    private static final String DEFINITION = """
            {'BillingMode': 'PAY_PER_REQUEST', 'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
             'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
             'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'}}""";

    private StoredDeletions() {}

    static void write(Client client) {
        for (String name : List.of("kept", "dropped")) {
            client.order("CreateTable", StoredContent.json(DEFINITION).put("TableName", name));
            await().atMost(PATIENCE)
                    .until(() ->
                            client.ask("PutItem", table(name).put("Item", ITEM)).isEmpty());
        }
        KeptState.Request keep =
                new KeptState.Request(KeptState.Kind.TABLE, "kept", null, Integer.MAX_VALUE, "a note", false);
        client.admin("POST", "/v1/kept", JsonObject.mapFrom(keep).encode());
        client.order("DeleteTable", table("dropped"));
        await().atMost(PATIENCE)
                .until(() -> !client.admin("GET", "/v1/tables", "").contains("DELETING"));
    }

    /** Undoes the deletion, and checks the table. */
    static void check(Client client) {
        JsonObject kept = new JsonObject(client.admin("GET", "/v1/kept", ""))
                .getJsonArray("kept")
                .getJsonObject(0);
        assertThat(kept.getString("note")).isEqualTo("a note");
        client.admin("PUT", "/v1/kept/" + kept.getString("id"), "{\"resource\": \"again\"}");
        assertThat(client.order("Scan", table("kept")).getJsonArray("Items")).containsExactly(ITEM);
    }

    private static JsonObject table(String name) {
        return new JsonObject().put("TableName", name);
    }
}
