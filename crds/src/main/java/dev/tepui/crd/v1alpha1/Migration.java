package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A live migration from a table at a DynamoDB-compatible endpoint. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Migration(
        @Required
        @JsonPropertyDescription(
                "The table to migrate from. It needs a stream with `NEW_IMAGE` or `NEW_AND_OLD_IMAGES`,"
                        + " and this table's key schema.")
        MigrationSource source,

        @JsonPropertyDescription("Configures the initial copy. Defaults to a rate-limited parallel Scan.")
        MigrationCopy copy,

        @JsonPropertyDescription(
                "Any token. Changing it requests another verification, which compares every item with the"
                        + " source and repairs differences. One verification runs automatically after the copy.")
        @Size(min = 1, max = 256)
        String verification,

        @JsonPropertyDescription(
                "If true, the pool writes this table's changes to the source after the cutover, so that"
                        + " you can roll back. It cannot be enabled after the cutover. Defaults to false.")
        Boolean reverseReplication,

        @JsonPropertyDescription(
                "The table that applications write to: `Source` or `Target`. To cut over, stop the writes"
                        + " to the source and then set `Target`. Setting `Source` again rolls back, which requires"
                        + " `reverseReplication`. Defaults to `Source`.")
        String primary,

        @JsonPropertyDescription(
                "How long a cutover or a rollback waits for changes that the source's stream delivers late. Writes"
                        + " pause for about two seconds longer than this. Defaults to 10.")
        @Min(1)
        @Max(900)
        Integer quietPeriodSeconds) {
    /** Applications write to the source, and the table rejects their writes. */
    public static final String SOURCE = "Source";
    /** Applications write to the table. */
    public static final String TARGET = "Target";

    /** Creates a migration with the default quiet period. */
    public Migration(
            MigrationSource source,
            MigrationCopy copy,
            String verification,
            Boolean reverseReplication,
            String primary) {
        this(source, copy, verification, reverseReplication, primary, null);
    }
}
