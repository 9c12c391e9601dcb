package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The restore in place that is in progress, or else the last one. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreInPlaceStatus(
        @JsonPropertyDescription(
                "The source of the restore. Changing the source in the spec after the switch has no effect.")
        RestoreSource from,

        @JsonPropertyDescription("The progress of the restore and of its indexes, from 0 to 100 percent.")
        Integer progressPercent,

        @JsonPropertyDescription("The ARN of the system backup that holds the replaced items. To undo the restore,"
                + " restore this backup in place.")
        String replacedBackupARN,

        @JsonPropertyDescription("The time at which the restored items replaced the previous ones, in RFC 3339 format.")
        String switchDateTime,

        @JsonPropertyDescription("The `tableID` that the request specified.")
        String tableID,

        @JsonPropertyDescription(
                "The rate and the remaining time of the restore. Present once it has made some progress.")
        ProgressEstimate estimate) {}
