package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The progress of a pool's rebalancing of replication groups. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolScalingStatus(
        @JsonPropertyDescription("The highest value of groupsLeft in this rebalancing.")
        Integer groupsToMove,

        @JsonPropertyDescription("The number of replication groups that are moving or still have to move or split.")
        Integer groupsLeft,

        @JsonPropertyDescription("The time at which the rebalancing started, in RFC 3339 format.")
        String startTime,

        @JsonPropertyDescription("The estimated completion time at the rate so far, in RFC 3339 format. Absent until"
                + " the first group has moved.")
        String estimatedEndTime) {}
