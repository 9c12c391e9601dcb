package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** Observed state of a stream sink. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StreamSinkStatus(
        @Required @JsonPropertyDescription("The name of the sink.")
        String name,

        @JsonPropertyDescription(
                "The state of the sink: `STARTING` until the pool captures every change for it, and then `ACTIVE`.")
        String status,

        @JsonPropertyDescription("The age of the oldest undelivered change, in seconds. Refreshed periodically.")
        Long oldestSeconds,

        @JsonPropertyDescription("The reason why deliveries fail. Absent if no failure is known.")
        String lastFailure,

        @JsonPropertyDescription("The progress of the initial snapshot. Absent for a sink without one.")
        SinkSnapshotStatus snapshot,

        @JsonPropertyDescription("The Secrets that the sink uses. Absent if it uses none.")
        List<String> secretNames) {}
