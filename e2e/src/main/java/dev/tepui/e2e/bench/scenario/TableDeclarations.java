package dev.tepui.e2e.bench.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.function.Predicate;

/** Changes and observes the tables of {@link TableJobs} through the admin API, as the operator does. */
record TableDeclarations(StandalonePool pool) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Creates or adopts a table. {@code definition} and {@code settings} are further JSON members, or empty. */
    void declare(String table, String definition, String settings) throws IOException {
        JsonNode id = state(table).path("id");
        String owner = id.isMissingNode() ? "" : "\"takes\": " + id + ",";
        put("/v1/tables/" + table, """
                {%2$s "resource": "%1$s", "definition": {%3$s "TableName": "%1$s", %4$s}}
                """.formatted(table, owner + settings, definition, TableJobs.KEY));
    }

    void pauseExpiry(boolean isPaused) throws IOException {
        int rate = JSON.readTree(pool.status(0)).at("/timeToLive/sweepRate").asInt();
        put("/v1/time-to-live", "{\"sweepRate\": %d, \"paused\": %b}".formatted(rate, isPaused));
    }

    private void put(String path, String body) throws IOException {
        HttpResponse<String> response = pool.admin(0, "PUT", path, body);
        if (response.statusCode() / 100 != 2) {
            throw new IOException("PUT " + path + " has failed: " + response.body());
        }
    }

    void await(String table, Predicate<JsonNode> condition) {
        pool.processes()
                .getFirst()
                .awaitUntil(
                        "the job on " + table + " has ended", () -> condition.test(state(table)), TableJobs.PATIENCE);
    }

    private JsonNode state(String table) {
        try {
            return JSON.readTree(pool.admin(0, "GET", "/v1/tables/" + table, "").body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
