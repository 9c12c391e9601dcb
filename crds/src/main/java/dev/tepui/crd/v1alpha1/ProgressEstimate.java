package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The rate and the remaining time of a long job. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProgressEstimate(
        @JsonPropertyDescription("The mean number of items per second since the job began.")
        Long itemsPerSecond,

        @JsonPropertyDescription("The time that the job still needs at its mean rate, in seconds.")
        Long secondsLeft) {

    /** Returns the estimate as a phrase for messages. */
    public String describe() {
        String left = secondsLeft < 120 ? secondsLeft + " seconds" : secondsLeft / 60 + " minutes";
        return itemsPerSecond + " items per second, about " + left + " left";
    }
}
