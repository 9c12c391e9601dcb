package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.World;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Inspects and undoes the changes of one table. Every method blocks. */
public final class ChangeJobs {
    private static final long CLOCK_MARGIN_MILLIS = 1_500;

    private final World world;
    private final Client client;
    private final String table;

    public ChangeJobs(World world, Client client, String table) {
        this.world = world;
        this.client = client;
        this.table = table;
    }

    /** Returns an epoch second that separates all writes so far from all later ones; empty if a fault prevents that. */
    public OptionalLong nextSecond() {
        world.loop().pause(CLOCK_MARGIN_MILLIS);
        return tryRun("InspectChanges", "'FromTime': 0").stream()
                .mapToLong(job -> job.get("ToTime").asLong())
                .findAny();
    }

    /** Sends a request with these members until it has an outcome. Its attempts take effect once. */
    public Response start(String operation, String members) {
        // The unknown member makes each request differ from earlier ones.
        String request = "{'TableName': '%s', %s, 'Unique': %d}"
                .formatted(table, members, world.loop().nowMicros());
        AtomicInteger attempts = new AtomicInteger();
        return world.await(
                "the start of a job",
                () -> client.attempt(attempts.incrementAndGet(), operation, request),
                response -> !response.isTransient());
    }

    /** Returns the description of a job when it has ended, with all skipped keys. */
    public JsonNode await(Response started) {
        String id = started.expecting().text("/JobId");
        JsonNode job = world.await(
                "the job " + id,
                () -> describe(id, ""),
                state -> !state.get("Status").asText().equals("RUNNING"));
        for (JsonNode page = job; page.has("NextToken"); ) {
            page = describe(id, ", 'NextToken': " + page.get("NextToken"));
            job.<ArrayNode>withArray("SkippedKeys").addAll(page.<ArrayNode>withArray("SkippedKeys"));
        }
        return job;
    }

    /** Returns the result of a job that must complete. */
    public JsonNode run(String operation, String members) {
        JsonNode job = await(start(operation, members));
        assertThat(job.get("Status").asText()).as("the status of " + job).isEqualTo("COMPLETED");
        return job;
    }

    /** Like {@link #run}, but empty after crashes, and while the archive lacks the period. */
    Optional<JsonNode> tryRun(String operation, String members) {
        BooleanSupplier mayFail = world.watchCrashes();
        Response started = start(operation, members)
                .expecting("PointInTimeRecoveryUnavailableException", "InvalidRestoreTimeException");
        if (!started.isSuccess()) {
            return Optional.empty();
        }
        JsonNode job = await(started);
        String message = job.path("Message").asText();
        if (message.contains("crashed twice") && mayFail.getAsBoolean()
                || message.contains("an outage of the object store")) {
            return Optional.empty();
        }
        assertThat(job.get("Status").asText()).as("the status of " + job).isEqualTo("COMPLETED");
        return Optional.of(job);
    }

    public static List<String> skippedKeys(JsonNode job) {
        return job.get("SkippedKeys").findValuesAsText("S");
    }

    private JsonNode describe(String id, String members) {
        return client.persistently("DescribeChangeJob", "{'TableName': '%s', 'JobId': '%s'%s}", table, id, members)
                .expecting()
                .body();
    }
}
