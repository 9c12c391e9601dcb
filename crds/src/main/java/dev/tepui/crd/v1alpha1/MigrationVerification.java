package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The result of comparing a table with the source of its migration. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MigrationVerification(
        @JsonPropertyDescription("The value of `spec.migration.verification` that requested the verification, if any.")
        String token,

        @JsonPropertyDescription("The time at which the verification ended, in RFC 3339 format.")
        String completionTime,

        @JsonPropertyDescription("The number of items that were compared.")
        Long itemsCompared,

        @JsonPropertyDescription("The number of items that differed.")
        Long differences,

        @JsonPropertyDescription("The number of differing items that were repaired.")
        Long repaired) {}
