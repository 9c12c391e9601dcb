package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

/** Waits for exports, imports and bulk puts. */
final class Jobs {
    private Jobs() {}

    /** Returns the description of a job once it has completed. {@code kind} is as in the name of the operation. */
    static JsonNode await(Scenario scenario, String kind, String arn) {
        JsonNode job = scenario.world.await(
                "the job " + arn,
                () -> scenario.client
                        .persistently("Describe" + kind, "{'%sArn': '%s'}", kind, arn)
                        .expecting()
                        .body()
                        .elements()
                        .next(),
                described -> !described.path(kind + "Status").asText().equals("IN_PROGRESS"));
        assertThat(job.path(kind + "Status").asText())
                .as("the status of " + job)
                .isEqualTo("COMPLETED");
        return job;
    }
}
