package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;

/** The observed state of a table replica in another region. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReplicaDescription(
        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        List<ReplicaGlobalSecondaryIndexDescription> globalSecondaryIndexes,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        String kmsMasterKeyID,

        @JsonPropertyDescription("The time of the oldest local write that has not been replicated to this region, in"
                + " RFC 3339 format. Absent if the replication lag is less than a minute.")
        String oldestChangeDateTime,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        ProvisionedThroughputOverride provisionedThroughputOverride,

        @Required @JsonPropertyDescription("The region of the replica.")
        String regionName,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        String replicaInaccessibleDateTime,

        @JsonPropertyDescription("The state of the replica: `CREATING`, `ACTIVE`, `DELETING`, `CREATION_FAILED`,"
                + " or `ARCHIVED` while that region keeps its deleted table.")
        String replicaStatus,

        @JsonPropertyDescription(
                "The reason why the replica is not active, or how its settings differ. Absent if there is no problem.")
        String replicaStatusDescription,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        String replicaStatusPercentProgress,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        TableClassSummary replicaTableClassSummary,

        @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
        WarmThroughputDescription warmThroughput) {}
