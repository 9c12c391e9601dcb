package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.json.JsonObject;

/** A table of 390 KB items with a stream, in which a small request has large effects. */
final class LargeTable {

    static final String SUCCESS = "\"status\":200";
    static final String INCREMENT = "'UpdateExpression':'ADD n :one','ExpressionAttributeValues':{':one':{'N':'1'}}";

    private LargeTable() {}

    static void createItems(NodeProcess node, int count) throws Exception {
        node.api(
                "CreateTable",
                NodeProcessTest.table("large")
                        .put(
                                "StreamSpecification",
                                JsonObject.of("StreamEnabled", true, "StreamViewType", "NEW_AND_OLD_IMAGES")));
        await().atMost(PoolOfProcesses.PATIENCE)
                .until(() -> call(node, "DescribeTable", "'TableName':'large'").contains("\"TableStatus\":\"ACTIVE\""));
        for (int id = 0; id < count; id++) {
            String item = LargeInputs.item(id, "{'S':'" + "x".repeat(390_000) + "'}");
            assertThat(call(node, "PutItem", "'TableName':'large','Item':" + item))
                    .contains(SUCCESS);
        }
    }

    static String increments(int items) {
        return "'TransactItems':[" + LargeInputs.each(items, id -> "{'Update':{" + item(id) + INCREMENT + "}}") + "]";
    }

    static String item(int id) {
        return "'TableName':'large','Key':{'id':{'S':'" + id + "'}},";
    }

    static String call(NodeProcess node, String operation, String members) throws Exception {
        return node.api(operation, new JsonObject("{" + members.replace('\'', '"') + "}"))
                .encode();
    }
}
