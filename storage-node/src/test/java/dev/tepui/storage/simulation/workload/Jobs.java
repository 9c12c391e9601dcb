package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Waits for exports, imports and bulk puts. */
final class Jobs {
    private Jobs() {}

    /**
     * Returns the description of a job once it has completed. It is empty if the job has failed because members have
     * crashed during it, which is the only permitted failure.
     *
     * @param kind as in the name of the operation
     */
    static Optional<JsonNode> await(Scenario scenario, String kind, String arn) {
        JsonNode job = scenario.world.await(
                "the job " + arn,
                () -> scenario.client
                        .persistently("Describe" + kind, "{'%sArn': '%s'}", kind, arn)
                        .expecting()
                        .body()
                        .elements()
                        .next(),
                described -> !described.path(kind + "Status").asText().equals("IN_PROGRESS"));
        if (job.path("FailureCode").asText().equals("MemberCrashed") && scenario.world.hasCrashedRepeatedly()) {
            return Optional.empty();
        }
        assertThat(job.path(kind + "Status").asText())
                .as("the status of " + job)
                .isEqualTo("COMPLETED");
        return Optional.of(job);
    }
}
