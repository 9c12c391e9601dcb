package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The filters of a stream sink, as in a Lambda event source mapping. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FilterCriteria(
        @Required
        @JsonPropertyDescription("Up to 5 filters. The sink delivers a change that matches at least one of them.")
        @Size(min = 1, max = 5)
        List<EventFilter> filters) {}
