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
    private AckResourceMetadata ackResourceMetadata;

    @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
    private ArchivalSummary archivalSummary;

    @JsonPropertyDescription("The recovery window of point-in-time recovery (PITR). Absent if PITR is disabled.")
    private ContinuousBackupsStatus continuousBackups;

    @JsonPropertyDescription("The time at which the table was created, in RFC 3339 format.")
    private String creationDateTime;

    @JsonPropertyDescription("The state of each global secondary index.")
    private List<GlobalSecondaryIndexDescription> globalSecondaryIndexesDescriptions;

    @JsonPropertyDescription("The DynamoDB global tables version, `2019.11.21`. Absent if the table has no replicas.")
    private String globalTableVersion;

    @JsonPropertyDescription("The number of items in the table. Refreshed periodically.")
    private Long itemCount;

    @JsonPropertyDescription("The ARN of the table's latest stream.")
    private String latestStreamARN;

    @JsonPropertyDescription("The label of the table's latest stream, which is a timestamp.")
    private String latestStreamLabel;

    @JsonPropertyDescription("The state of the live migration. Absent if the table has none.")
    private MigrationStatus migration;

    @JsonPropertyDescription("The name of the StoragePool that holds the table.")
    private String pool;

    @JsonPropertyDescription("The ID of the pool that last had the table. Another pool does not create it empty.")
    private String poolID;

    @JsonPropertyDescription(
            "The current provisioned capacity, including changes by autoscaling. Absent in on-demand mode.")
    private ProvisionedThroughputDescription provisionedThroughput;

    @JsonPropertyDescription("The state of the table's replicas in other regions.")
    private List<ReplicaDescription> replicas;

    @JsonPropertyDescription(
            "The resource-based policy in effect, whether it was set in the spec or through the DynamoDB API.")
    private String resourcePolicy;

    @JsonPropertyDescription("The restore in place that is in progress, or else the most recent one.")
    private RestoreInPlaceStatus restoreInPlace;

    @JsonPropertyDescription("The `spec.restoreFrom` with which the table was created.")
    private RestoreSource restoredFrom;

    @JsonPropertyDescription("The source and the progress of the restore that created the table.")
    private RestoreSummary restoreSummary;

    @JsonPropertyDescription("The state of each stream sink.")
    private List<StreamSinkStatus> streamSinks;

    @JsonPropertyDescription("The unique ID of the table. It changes when the table is recreated or restored in place.")
    private String tableID;

    @JsonPropertyDescription("The size of the table, in bytes. Refreshed periodically.")
    private Long tableSizeBytes;

    @JsonPropertyDescription("The quotas and the usage of the namespace, if it is a tenant of a shared pool.")
    private TenantUsage tenant;

    @JsonPropertyDescription("The state of the table: `CREATING`, `UPDATING`, `DELETING` or `ACTIVE`.")
    private String tableStatus;

    @JsonPropertyDescription("The state of time to live (TTL).")
    private TimeToLiveStatus timeToLive;

    @JsonPropertyDescription("The state of each vector index.")
    private List<VectorIndexDescription> vectorIndexesDescriptions;

    @JsonPropertyDescription("Exists for compatibility with ACK and is never set.")
    private WarmThroughputDescription warmThroughputDescription;

    public List<VectorIndexDescription> getVectorIndexesDescriptions() {
        return vectorIndexesDescriptions;
    }

    public void setVectorIndexesDescriptions(List<VectorIndexDescription> vectorIndexesDescriptions) {
        this.vectorIndexesDescriptions = vectorIndexesDescriptions;
    }

    public WarmThroughputDescription getWarmThroughputDescription() {
        return warmThroughputDescription;
    }

    public void setWarmThroughputDescription(WarmThroughputDescription warmThroughputDescription) {
        this.warmThroughputDescription = warmThroughputDescription;
    }

    public AckResourceMetadata getAckResourceMetadata() {
        return ackResourceMetadata;
    }

    public void setAckResourceMetadata(AckResourceMetadata ackResourceMetadata) {
        this.ackResourceMetadata = ackResourceMetadata;
    }

    public ArchivalSummary getArchivalSummary() {
        return archivalSummary;
    }

    public void setArchivalSummary(ArchivalSummary archivalSummary) {
        this.archivalSummary = archivalSummary;
    }

    public ContinuousBackupsStatus getContinuousBackups() {
        return continuousBackups;
    }

    public void setContinuousBackups(ContinuousBackupsStatus continuousBackups) {
        this.continuousBackups = continuousBackups;
    }

    public String getCreationDateTime() {
        return creationDateTime;
    }

    public void setCreationDateTime(String creationDateTime) {
        this.creationDateTime = creationDateTime;
    }

    public List<GlobalSecondaryIndexDescription> getGlobalSecondaryIndexesDescriptions() {
        return globalSecondaryIndexesDescriptions;
    }

    public void setGlobalSecondaryIndexesDescriptions(
            List<GlobalSecondaryIndexDescription> globalSecondaryIndexesDescriptions) {
        this.globalSecondaryIndexesDescriptions = globalSecondaryIndexesDescriptions;
    }

    public String getGlobalTableVersion() {
        return globalTableVersion;
    }

    public void setGlobalTableVersion(String globalTableVersion) {
        this.globalTableVersion = globalTableVersion;
    }

    public Long getItemCount() {
        return itemCount;
    }

    public void setItemCount(Long itemCount) {
        this.itemCount = itemCount;
    }

    public String getLatestStreamARN() {
        return latestStreamARN;
    }

    public void setLatestStreamARN(String latestStreamARN) {
        this.latestStreamARN = latestStreamARN;
    }

    public String getLatestStreamLabel() {
        return latestStreamLabel;
    }

    public void setLatestStreamLabel(String latestStreamLabel) {
        this.latestStreamLabel = latestStreamLabel;
    }

    public MigrationStatus getMigration() {
        return migration;
    }

    public void setMigration(MigrationStatus migration) {
        this.migration = migration;
    }

    public String getPool() {
        return pool;
    }

    public void setPool(String pool) {
        this.pool = pool;
    }

    public String getPoolID() {
        return poolID;
    }

    public void setPoolID(String poolID) {
        this.poolID = poolID;
    }

    public ProvisionedThroughputDescription getProvisionedThroughput() {
        return provisionedThroughput;
    }

    public void setProvisionedThroughput(ProvisionedThroughputDescription provisionedThroughput) {
        this.provisionedThroughput = provisionedThroughput;
    }

    public List<ReplicaDescription> getReplicas() {
        return replicas;
    }

    public void setReplicas(List<ReplicaDescription> replicas) {
        this.replicas = replicas;
    }

    public String getResourcePolicy() {
        return resourcePolicy;
    }

    public void setResourcePolicy(String resourcePolicy) {
        this.resourcePolicy = resourcePolicy;
    }

    public RestoreInPlaceStatus getRestoreInPlace() {
        return restoreInPlace;
    }

    public void setRestoreInPlace(RestoreInPlaceStatus restoreInPlace) {
        this.restoreInPlace = restoreInPlace;
    }

    public RestoreSource getRestoredFrom() {
        return restoredFrom;
    }

    public void setRestoredFrom(RestoreSource restoredFrom) {
        this.restoredFrom = restoredFrom;
    }

    public RestoreSummary getRestoreSummary() {
        return restoreSummary;
    }

    public void setRestoreSummary(RestoreSummary restoreSummary) {
        this.restoreSummary = restoreSummary;
    }

    public List<StreamSinkStatus> getStreamSinks() {
        return streamSinks;
    }

    public void setStreamSinks(List<StreamSinkStatus> streamSinks) {
        this.streamSinks = streamSinks;
    }

    public String getTableID() {
        return tableID;
    }

    public void setTableID(String tableID) {
        this.tableID = tableID;
    }

    public Long getTableSizeBytes() {
        return tableSizeBytes;
    }

    public void setTableSizeBytes(Long tableSizeBytes) {
        this.tableSizeBytes = tableSizeBytes;
    }

    public TenantUsage getTenant() {
        return tenant;
    }

    public void setTenant(TenantUsage tenant) {
        this.tenant = tenant;
    }

    public String getTableStatus() {
        return tableStatus;
    }

    public void setTableStatus(String tableStatus) {
        this.tableStatus = tableStatus;
    }

    public TimeToLiveStatus getTimeToLive() {
        return timeToLive;
    }

    public void setTimeToLive(TimeToLiveStatus timeToLive) {
        this.timeToLive = timeToLive;
    }
}
