package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed point-in-time recovery. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ContinuousBackupsStatus(
        @JsonPropertyDescription("The earliest recovery point after the latest gap, in RFC 3339 format. Refreshed about"
                + " every five minutes. Absent while the table cannot be restored.")
        String earliestRestorableDateTime,

        @JsonPropertyDescription("The latest recovery point, in RFC 3339 format. Refreshed about every five minutes."
                + " Absent while the table cannot be restored.")
        String latestRestorableDateTime,

        @JsonPropertyDescription("The recovery period, in days.")
        Integer recoveryPeriodInDays) {}
