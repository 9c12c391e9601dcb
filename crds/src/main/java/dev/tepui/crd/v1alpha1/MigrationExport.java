package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** An export of the source table of a migration. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MigrationExport(
        @Required @JsonPropertyDescription("The name of the bucket that holds the export.") @Size(min = 3, max = 63)
        String bucket,

        @Required
        @JsonPropertyDescription("The key of the export's `manifest-summary.json`.")
        @Size(min = 1, max = 1024)
        String manifestKey) {}
