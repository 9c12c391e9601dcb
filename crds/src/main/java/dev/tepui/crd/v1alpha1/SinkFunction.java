package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** A destination whose Lambda handlers pull events through the Lambda Runtime API. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SinkFunction(
        @JsonPropertyDescription(
                "The function name that the handler sees in its invocation context. Defaults to the name"
                        + " of the sink.")
        @Size(min = 1, max = 64)
        String name) {}
