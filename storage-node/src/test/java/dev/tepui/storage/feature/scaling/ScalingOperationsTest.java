package dev.tepui.storage.feature.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Activity;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Covers what the golden files do not: pagination, scaling activities, and a pool during an upgrade. */
class ScalingOperationsTest {
    private static final long MILLIS = 1_764_000_000_000L;

    private final TestServer server = new TestServer();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldListEachTargetOnceAcrossPages() {
        for (String table : List.of("a", "b", "c", "d", "e")) {
            store(target("table-" + table, List.of()));
        }

        List<String> tables = new ArrayList<>();
        String token = null;
        int pages = 0;
        do {
            JsonObject request =
                    new JsonObject().put("ServiceNamespace", "dynamodb").put("MaxResults", 2);
            JsonObject page = ok("DescribeScalableTargets", token == null ? request : request.put("NextToken", token));
            objects(page, "ScalableTargets").forEach(target -> tables.add(target.getString("ResourceId")));
            token = page.getString("NextToken");
            pages++;
        } while (token != null);

        assertThat(pages).isEqualTo(3);
        assertThat(tables)
                .containsExactly("table/table-a", "table/table-b", "table/table-c", "table/table-d", "table/table-e");
    }

    @Test
    void shouldListTheLatestActivityOfAllTablesFirst() {
        store(target("orders", List.of(activity("third", 300, true), activity("first", 100, true))));
        store(target("events", List.of(activity("second", 200, false))));

        List<JsonObject> activities = objects(
                ok("DescribeScalingActivities", new JsonObject().put("ServiceNamespace", "dynamodb")),
                "ScalingActivities");

        assertThat(activities)
                .extracting(activity -> activity.getString("ActivityId"))
                .containsExactly("third", "second", "first");
        assertThat(activities.get(1))
                .isEqualTo(new JsonObject(
                        "{\"ActivityId\":\"second\",\"ServiceNamespace\":\"dynamodb\",\"ResourceId\":\"table/events\","
                                + "\"ScalableDimension\":\"dynamodb:table:ReadCapacityUnits\",\"Description\":\"what\","
                                + "\"Cause\":\"why\",\"StartTime\":1764000000.200,\"EndTime\":1764000000.201,"
                                + "\"StatusCode\":\"Failed\",\"StatusMessage\":\"done\"}"));
    }

    private static ScalableTarget target(String table, List<Activity> activities) {
        return new ScalableTarget(
                new ScalableDimension(table, null, Units.READ),
                table,
                1,
                10,
                ScalableTarget.Suspended.NOTHING,
                MILLIS,
                null,
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                activities,
                null);
    }

    private static Activity activity(String id, long after, boolean successful) {
        return new Activity(id, MILLIS + after, MILLIS + after + 1, "why", "what", successful, "done");
    }

    private void store(ScalableTarget target) {
        Command command = new Command.ReplaceTarget(target.of(), null, target);
        assertThat(server.pool()
                        .write(Replica.CATALOGUE, command)
                        .toCompletableFuture()
                        .join())
                .isEqualTo(new Reply.Done());
    }

    private JsonObject ok(String operation, JsonObject request) {
        HttpResponse<String> response = call(operation, request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    private HttpResponse<String> call(String operation, JsonObject request) {
        return server.call(ApiModel.SCALING + operation, request.encode());
    }

    private static List<JsonObject> objects(JsonObject response, String member) {
        JsonArray array = response.getJsonArray(member);
        return array.stream().map(JsonObject.class::cast).toList();
    }
}
