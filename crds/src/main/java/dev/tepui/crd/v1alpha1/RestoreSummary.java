package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The source and progress of a table's restore. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreSummary(
        @JsonPropertyDescription("The progress of the restore and of its indexes, from 0 to 100 percent.")
        Integer progressPercent,

        @JsonPropertyDescription("The recovery point to which the table was restored, in RFC 3339 format.")
        String restoreDateTime,

        @JsonPropertyDescription("True while the restore is in progress.")
        Boolean restoreInProgress,

        @JsonPropertyDescription("The ARN of the source backup.")
        String sourceBackupARN,

        @JsonPropertyDescription("The ARN of the source table.")
        String sourceTableARN,

        @JsonPropertyDescription(
                "The rate and the remaining time of the restore. Present once it has made some progress.")
        ProgressEstimate estimate) {}
