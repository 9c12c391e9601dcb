package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** The settings of the initial copy of a migration. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MigrationCopy(
        @JsonPropertyDescription(
                "The maximum read capacity units per second that Scans consume at the source. Defaults to" + " 1000.")
        @Min(1)
        Long maxReadCapacityUnits,

        @JsonPropertyDescription("The number of segments of the parallel Scan. Defaults to 8.") @Min(1) @Max(64)
        Integer segments,

        @JsonPropertyDescription("An export of the source table in Amazon S3, which is loaded instead of a Scan.")
        MigrationExport export) {}
