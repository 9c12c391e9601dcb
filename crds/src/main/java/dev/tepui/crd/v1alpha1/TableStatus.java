package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The observed table: the status fields of ACK's Table, plus Tepui's own. Written only by the operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class TableStatus extends ResourceStatus {

    @JsonPropertyDescription("The identity of the table, in the format of AWS Controllers for Kubernetes (ACK).")
    public AckResourceMetadata ackResourceMetadata;

    @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
    public ArchivalSummary archivalSummary;

    @JsonPropertyDescription("The recovery window of point-in-time recovery (PITR). Absent if PITR is disabled.")
    public ContinuousBackupsStatus continuousBackups;

    @JsonPropertyDescription("The time at which the table was created, in RFC 3339 format.")
    public String creationDateTime;

    @JsonPropertyDescription("The state of each global secondary index.")
    public List<GlobalSecondaryIndexDescription> globalSecondaryIndexesDescriptions;

    @JsonPropertyDescription("The DynamoDB global tables version, `2019.11.21`. Absent if the table has no replicas.")
    public String globalTableVersion;

    @JsonPropertyDescription("The number of items in the table. Refreshed periodically.")
    public Long itemCount;

    @JsonPropertyDescription("The ARN of the table's latest stream.")
    public String latestStreamARN;

    @JsonPropertyDescription("The label of the table's latest stream, which is a timestamp.")
    public String latestStreamLabel;

    @JsonPropertyDescription("The state of the live migration. Absent if the table has none.")
    public MigrationStatus migration;

    @JsonPropertyDescription("The name of the StoragePool that holds the table.")
    public String pool;

    @JsonPropertyDescription("The ID of the pool that last had the table. Another pool does not create it empty.")
    public String poolID;

    @JsonPropertyDescription(
            "The current provisioned capacity, including changes by autoscaling. Absent in on-demand mode.")
    public ProvisionedThroughputDescription provisionedThroughput;

    @JsonPropertyDescription("The state of the table's replicas in other regions.")
    public List<ReplicaDescription> replicas;

    @JsonPropertyDescription(
            "The resource-based policy in effect, whether it was set in the spec or through the DynamoDB API.")
    public String resourcePolicy;

    @JsonPropertyDescription("The restore in place that is in progress, or else the most recent one.")
    public RestoreInPlaceStatus restoreInPlace;

    @JsonPropertyDescription("The `spec.restoreFrom` with which the table was created.")
    public RestoreSource restoredFrom;

    @JsonPropertyDescription("The source and the progress of the restore that created the table.")
    public RestoreSummary restoreSummary;

    @JsonPropertyDescription("The state of each stream sink.")
    public List<StreamSinkStatus> streamSinks;

    @JsonPropertyDescription("The unique ID of the table. It changes when the table is recreated or restored in place.")
    public String tableID;

    @JsonPropertyDescription("The size of the table, in bytes. Refreshed periodically.")
    public Long tableSizeBytes;

    @JsonPropertyDescription("The quotas and the usage of the namespace, if it is a tenant of a shared pool.")
    public TenantUsage tenant;

    @JsonPropertyDescription("The state of the table: `CREATING`, `UPDATING`, `DELETING` or `ACTIVE`.")
    public String tableStatus;

    @JsonPropertyDescription("The state of time to live (TTL).")
    public TimeToLiveStatus timeToLive;

    @JsonPropertyDescription("The state of each vector index.")
    public List<VectorIndexDescription> vectorIndexesDescriptions;

    @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
    public WarmThroughputDescription warmThroughputDescription;
}
