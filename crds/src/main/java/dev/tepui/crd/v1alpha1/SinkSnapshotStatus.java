package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The progress of the initial snapshot of a stream sink. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SinkSnapshotStatus(
        @JsonPropertyDescription("True once all existing items have been sent.")
        Boolean completed,

        @JsonPropertyDescription("The estimated percentage of the table that has been read, from 0 to 100.")
        Integer percent) {}
