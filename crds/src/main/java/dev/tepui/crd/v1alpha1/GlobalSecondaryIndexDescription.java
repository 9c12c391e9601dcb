package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** Observed state of one global secondary index. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GlobalSecondaryIndexDescription(
        @JsonPropertyDescription(
                "The progress of the backfill, from 0 to 100 percent. Present only during the backfill.")
        Integer backfillPercent,

        @JsonPropertyDescription("True while the index is being backfilled from the table's existing items.")
        Boolean backfilling,

        @JsonPropertyDescription("The ARN of the index.") String indexARN,

        @Required @JsonPropertyDescription("The name of the index.")
        String indexName,

        @JsonPropertyDescription("The size of the index, in bytes.")
        Long indexSizeBytes,

        @JsonPropertyDescription("The state of the index: `CREATING`, `UPDATING`, `DELETING` or `ACTIVE`.")
        String indexStatus,

        @JsonPropertyDescription("The number of items in the index.")
        Long itemCount,

        @JsonPropertyDescription("The key of the index.") List<KeySchemaElement> keySchema,

        @JsonPropertyDescription("The maximum throughput of the index in on-demand mode.")
        OnDemandThroughput onDemandThroughput,

        @JsonPropertyDescription("The attributes that are copied into the index in addition to the keys.")
        Projection projection,

        @JsonPropertyDescription("The current provisioned capacity of the index.")
        ProvisionedThroughputDescription provisionedThroughput,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        WarmThroughputDescription warmThroughput,

        @JsonPropertyDescription(
                "The rate and the remaining time of the backfill. Present once it has made some progress.")
        ProgressEstimate estimate) {}
