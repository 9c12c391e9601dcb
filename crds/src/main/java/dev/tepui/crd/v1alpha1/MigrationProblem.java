package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A problem that stalls a migration. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MigrationProblem(
        @JsonPropertyDescription("A machine-readable reason, in CamelCase.")
        String reason,

        @JsonPropertyDescription("What happened and what to do.")
        String message) {}
