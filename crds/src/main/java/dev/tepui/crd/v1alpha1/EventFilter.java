package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** One filter of a stream sink. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventFilter(
        @Required
        @JsonPropertyDescription(
                "A JSON pattern in Lambda's filter syntax, such as `{\"eventName\":[\"INSERT\"]}`. It is"
                        + " matched against the record in the Lambda format.")
        @Size(min = 2, max = 4096)
        String pattern) {}
