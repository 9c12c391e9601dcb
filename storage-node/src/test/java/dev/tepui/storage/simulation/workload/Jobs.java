package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs exports, imports and bulk puts. */
final class Jobs {
    private Jobs() {}

    /**
     * Returns the description of a job once it has completed. It is empty if the job has failed because members have
     * crashed during it, which is the only permitted failure.
     *
     * @param kind as in the name of the operation
     * @param start sends the request that starts the job; the result is also empty if that is rejected
     */
    static Optional<JsonNode> run(Scenario scenario, String kind, Supplier<Response> start) {
        BooleanSupplier mayFail = scenario.world.watchCrashes();
        Response started = start.get();
        if (!started.isSuccess()) {
            return Optional.empty();
        }
        String arn = started.body().findValue(kind + "Arn").asText();
        JsonNode job = scenario.world.await(
                "the job " + arn,
                () -> scenario.client
                        .persistently("Describe" + kind, "{'%sArn': '%s'}", kind, arn)
                        .expecting()
                        .body()
                        .elements()
                        .next(),
                described -> !described.path(kind + "Status").asText().equals("IN_PROGRESS"));
        if (job.path("FailureCode").asText().equals("MemberCrashed") && mayFail.getAsBoolean()) {
            return Optional.empty();
        }
        assertThat(job.path(kind + "Status").asText())
                .as("the status of " + job)
                .isEqualTo("COMPLETED");
        return Optional.of(job);
    }
}
