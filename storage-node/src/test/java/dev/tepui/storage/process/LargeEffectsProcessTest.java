package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.SystemTest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Small requests with large effects end no member with the default heap, including one that applies them at once. */
@SystemTest
@Timeout(300)
class LargeEffectsProcessTest {

    private static final String INCREMENT =
            "'UpdateExpression':'ADD n :one','ExpressionAttributeValues':{':one':{'N':'1'}}";

    @TempDir
    private Path root;

    @Test
    void shouldApplyThemAndCatchUpWithThem() throws Exception {
        try (PoolOfProcesses pool = new PoolOfProcesses(root, List.of("a", "b", "c")).with("TEPUI_GROUPS", "1")) {
            pool.form();
            NodeProcess first = pool.nodes.getFirst();
            NodeProcess returning = pool.nodes.getLast();
            createItems(first);
            returning.terminate();

            String copies = "'UpdateExpression':'SET " + LargeInputs.each(400, i -> "a" + i + "=v") + "'";
            assertThat(call(first, "UpdateItem", item(0) + copies))
                    .contains("ValidationException", "Item size to update");
            assertThat(call(first, "TransactWriteItems", increments(100))).contains("ValidationError", "4MB");
            assertThat(call(first, "TransactWriteItems", increments(35))).contains("200");
            for (int i = 0; i < 400; i++) {
                assertThat(call(first, "UpdateItem", item(0) + INCREMENT)).contains("200");
            }
            pool.awaitReady(returning.start());

            assertThat(call(returning, "GetItem", item(0) + "'ProjectionExpression':'n'"))
                    .contains("401");
            assertThat(pool.nodes).allMatch(NodeProcess::isAlive);
        }
    }

    private static void createItems(NodeProcess node) throws Exception {
        node.api(
                "CreateTable",
                NodeProcessTest.table("large")
                        .put(
                                "StreamSpecification",
                                JsonObject.of("StreamEnabled", true, "StreamViewType", "NEW_AND_OLD_IMAGES")));
        await().atMost(PoolOfProcesses.PATIENCE)
                .until(() -> call(node, "DescribeTable", "'TableName':'large'").contains("ACTIVE"));
        for (int id = 0; id < 100; id++) {
            String item = LargeInputs.item(id, "{'S':'" + "x".repeat(390_000) + "'}");
            assertThat(call(node, "PutItem", "'TableName':'large','Item':" + item))
                    .contains("200");
        }
    }

    private static String increments(int items) {
        return "'TransactItems':[" + LargeInputs.each(items, id -> "{'Update':{" + item(id) + INCREMENT + "}}") + "]";
    }

    private static String item(int id) {
        return "'TableName':'large','Key':{'id':{'S':'" + id + "'}},";
    }

    private static String call(NodeProcess node, String operation, String members) throws Exception {
        return node.api(operation, new JsonObject("{" + members.replace('\'', '"') + "}"))
                .encode();
    }
}
