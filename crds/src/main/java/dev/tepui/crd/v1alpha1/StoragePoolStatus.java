package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;

/** Observed pool. Written by the operator only. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StoragePoolStatus extends ResourceStatus {

    @JsonPropertyDescription("The endpoint for DAX clients. Absent until all members serve DAX.")
    private PoolAcceleratorStatus accelerator;

    @JsonPropertyDescription("The authentication mode in effect, and the clients that were denied or would be.")
    private PoolAccessStatus access;

    @JsonPropertyDescription("The recovery point objective (RPO) of the tables with point-in-time recovery. Absent"
            + " if there are none, or if the pool cannot verify it.")
    private PoolArchiveStatus archive;

    @JsonPropertyDescription("The load that autoscaling measures, and why the number of cells does or does not change."
            + " Absent unless `spec.autoscaling` is set.")
    private PoolAutoscalingStatus autoscaling;

    @StatusReplicas
    @JsonPropertyDescription(
            "The current number of members in each zone. It differs from `spec.cells` while the pool is scaling.")
    private Integer cells;

    @JsonPropertyDescription("The URL of the DynamoDB API for clients inside the cluster.")
    private String endpoint;

    @JsonPropertyDescription("True if the members have bootstrapped the pool. It then stays true, so that members"
            + " that lose their volumes do not bootstrap an empty pool.")
    private Boolean formed;

    @JsonPropertyDescription("The number of replication groups that currently have a leader.")
    private Integer groupsWithLeader;

    @JsonPropertyDescription("The desired number of members in all zones together.")
    private Integer members;

    @JsonPropertyDescription("The unique ID with which the members bootstrap the pool. Once it is set,"
            + " `replicationGroups` and `region` in the spec are immutable.")
    private String poolID;

    @JsonPropertyDescription("The state of each peer region. Absent if the pool has no peers.")
    private List<PoolRegionStatus> regions;

    @JsonPropertyDescription("The current number of replication groups. It increases when groups are split.")
    private Integer replicationGroups;

    @JsonPropertyDescription("The number of replication groups with which the pool was bootstrapped.")
    private Integer initialReplicationGroups;

    // A printer column shows only the first value that a path matches, so it cannot show spec.zones[*].name.
    @JsonPropertyDescription("The names of the zones, separated by commas, for the output of `kubectl get`.")
    private String zoneNames;

    @JsonPropertyDescription("The progress of rebalancing. Absent if no replication group has to move.")
    private PoolScalingStatus scaling;

    @JsonPropertyDescription("The pool's present zones and volumes, and the progress of a change to them.")
    private PoolMembership membership;

    @JsonPropertyDescription("The accounts of other namespaces, and the namespaces that are waiting for one.")
    private List<PoolTenantStatus> tenants;

    @JsonPropertyDescription("The lost members, and the writes that a forced recovery may lose. Absent while all"
            + " replication groups have quorum.")
    private PoolQuorumLoss quorumLoss;

    @JsonPropertyDescription(
            "The log entries at which members have stopped a replication group. Absent if no member" + " reports one.")
    private List<PoolPoisonEntry> poisonEntries;

    @JsonPropertyDescription("The verification and repair of the data. It keeps the last report of an"
            + " unreachable member. Absent if the members' release does not verify data.")
    private PoolIntegrity integrity;

    @JsonPropertyDescription("The number of forced recoveries. Members with data from an earlier epoch are fenced."
            + " Absent before the first forced recovery.")
    private Long recoveryEpoch;

    @LabelSelector
    @JsonPropertyDescription("The label selector of the `scale` subresource, for autoscalers such as the HPA. It"
            + " matches the pods of the first zone, which is one pod per cell.")
    private String selector;

    @JsonPropertyDescription("The state of the members' volumes.")
    private PoolStorageStatus storage;

    @JsonPropertyDescription("The pool version, which determines the formats that members write and send. Absent"
            + " while no member reports it.")
    private PoolVersionStatus version;

    @JsonPropertyDescription("The state of each zone.")
    private List<PoolZoneStatus> zones;

    public PoolAcceleratorStatus getAccelerator() {
        return accelerator;
    }

    public void setAccelerator(PoolAcceleratorStatus accelerator) {
        this.accelerator = accelerator;
    }

    public PoolAccessStatus getAccess() {
        return access;
    }

    public void setAccess(PoolAccessStatus access) {
        this.access = access;
    }

    public PoolArchiveStatus getArchive() {
        return archive;
    }

    public void setArchive(PoolArchiveStatus archive) {
        this.archive = archive;
    }

    public PoolAutoscalingStatus getAutoscaling() {
        return autoscaling;
    }

    public void setAutoscaling(PoolAutoscalingStatus autoscaling) {
        this.autoscaling = autoscaling;
    }

    public Integer getCells() {
        return cells;
    }

    public void setCells(Integer cells) {
        this.cells = cells;
    }

    public PoolQuorumLoss getQuorumLoss() {
        return quorumLoss;
    }

    public void setQuorumLoss(PoolQuorumLoss quorumLoss) {
        this.quorumLoss = quorumLoss;
    }

    public List<PoolPoisonEntry> getPoisonEntries() {
        return poisonEntries;
    }

    public void setPoisonEntries(List<PoolPoisonEntry> poisonEntries) {
        this.poisonEntries = poisonEntries;
    }

    public Long getRecoveryEpoch() {
        return recoveryEpoch;
    }

    public void setRecoveryEpoch(Long recoveryEpoch) {
        this.recoveryEpoch = recoveryEpoch;
    }

    public PoolMembership getMembership() {
        return membership;
    }

    public void setMembership(PoolMembership membership) {
        this.membership = membership;
    }

    public PoolScalingStatus getScaling() {
        return scaling;
    }

    public void setScaling(PoolScalingStatus scaling) {
        this.scaling = scaling;
    }

    public String getSelector() {
        return selector;
    }

    public void setSelector(String selector) {
        this.selector = selector;
    }

    public String getEndpoint() {
        return endpoint;
    }

    public void setEndpoint(String endpoint) {
        this.endpoint = endpoint;
    }

    public PoolStorageStatus getStorage() {
        return storage;
    }

    public void setStorage(PoolStorageStatus storage) {
        this.storage = storage;
    }

    public PoolVersionStatus getVersion() {
        return version;
    }

    public void setVersion(PoolVersionStatus version) {
        this.version = version;
    }

    public Boolean getFormed() {
        return formed;
    }

    public void setFormed(Boolean formed) {
        this.formed = formed;
    }

    public Integer getGroupsWithLeader() {
        return groupsWithLeader;
    }

    public void setGroupsWithLeader(Integer groupsWithLeader) {
        this.groupsWithLeader = groupsWithLeader;
    }

    public Integer getMembers() {
        return members;
    }

    public void setMembers(Integer members) {
        this.members = members;
    }

    public String getPoolID() {
        return poolID;
    }

    public void setPoolID(String poolID) {
        this.poolID = poolID;
    }

    public List<PoolRegionStatus> getRegions() {
        return regions;
    }

    public void setRegions(List<PoolRegionStatus> regions) {
        this.regions = regions;
    }

    public Integer getReplicationGroups() {
        return replicationGroups;
    }

    public void setReplicationGroups(Integer replicationGroups) {
        this.replicationGroups = replicationGroups;
    }

    public Integer getInitialReplicationGroups() {
        return initialReplicationGroups;
    }

    public void setInitialReplicationGroups(Integer initialReplicationGroups) {
        this.initialReplicationGroups = initialReplicationGroups;
    }

    public List<PoolZoneStatus> getZones() {
        return zones;
    }

    public void setZones(List<PoolZoneStatus> zones) {
        this.zones = zones;
    }

    public String getZoneNames() {
        return zoneNames;
    }

    public void setZoneNames(String zoneNames) {
        this.zoneNames = zoneNames;
    }

    public PoolIntegrity getIntegrity() {
        return integrity;
    }

    public void setIntegrity(PoolIntegrity integrity) {
        this.integrity = integrity;
    }

    public List<PoolTenantStatus> getTenants() {
        return tenants;
    }

    public void setTenants(List<PoolTenantStatus> tenants) {
        this.tenants = tenants;
    }
}
