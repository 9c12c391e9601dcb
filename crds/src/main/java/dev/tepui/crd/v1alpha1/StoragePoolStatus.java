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
    public PoolAcceleratorStatus accelerator;

    @JsonPropertyDescription("The authentication mode in effect, and the clients that were denied or would be.")
    public PoolAccessStatus access;

    @JsonPropertyDescription("The recovery point objective (RPO) of the tables with point-in-time recovery. Absent"
            + " if there are none, or if the pool cannot verify it.")
    public PoolArchiveStatus archive;

    @JsonPropertyDescription("The load that autoscaling measures, and why the number of cells does or does not change."
            + " Absent unless `spec.autoscaling` is set.")
    public PoolAutoscalingStatus autoscaling;

    @StatusReplicas
    @JsonPropertyDescription(
            "The current number of members in each zone. It differs from `spec.cells` while the pool is scaling.")
    public Integer cells;

    @JsonPropertyDescription("The URL of the DynamoDB API for clients inside the cluster.")
    public String endpoint;

    @JsonPropertyDescription("True if the members have bootstrapped the pool. It then stays true, so that members"
            + " that lose their volumes do not bootstrap an empty pool.")
    public Boolean formed;

    @JsonPropertyDescription("The number of replication groups that currently have a leader.")
    public Integer groupsWithLeader;

    @JsonPropertyDescription("The desired number of members in all zones together.")
    public Integer members;

    @JsonPropertyDescription("The unique ID with which the members bootstrap the pool. Once it is set,"
            + " `replicationGroups` and `region` in the spec are immutable.")
    public String poolID;

    @JsonPropertyDescription("The state of each peer region. Absent if the pool has no peers.")
    public List<PoolRegionStatus> regions;

    @JsonPropertyDescription("The current number of replication groups. It increases when groups are split.")
    public Integer replicationGroups;

    @JsonPropertyDescription("The number of replication groups with which the pool was bootstrapped.")
    public Integer initialReplicationGroups;

    // A printer column shows only the first value that a path matches, so it cannot show spec.zones[*].name.
    @JsonPropertyDescription("The names of the zones, separated by commas, for the output of `kubectl get`.")
    public String zoneNames;

    @JsonPropertyDescription("The progress of rebalancing. Absent if no replication group has to move.")
    public PoolScalingStatus scaling;

    @JsonPropertyDescription("The pool's present zones and volumes, and the progress of a change to them.")
    public PoolMembership membership;

    @JsonPropertyDescription("The accounts of other namespaces, and the namespaces that are waiting for one.")
    public List<PoolTenantStatus> tenants;

    @JsonPropertyDescription("The lost members, and the writes that a forced recovery may lose. Absent while all"
            + " replication groups have quorum.")
    public PoolQuorumLoss quorumLoss;

    @JsonPropertyDescription(
            "The log entries at which members have stopped a replication group. Absent if no member" + " reports one.")
    public List<PoolPoisonEntry> poisonEntries;

    @JsonPropertyDescription(
            "The verification and repair of the data. It keeps the last report of an unreachable member.")
    public PoolIntegrity integrity;

    @JsonPropertyDescription("The number of forced recoveries. Members with data from an earlier epoch are fenced."
            + " Absent before the first forced recovery.")
    public Long recoveryEpoch;

    @LabelSelector
    @JsonPropertyDescription("The label selector of the `scale` subresource, for autoscalers such as the HPA. It"
            + " matches the pods of the first zone, which is one pod per cell.")
    public String selector;

    @JsonPropertyDescription("The state of the members' volumes.")
    public PoolStorageStatus storage;

    @JsonPropertyDescription("The pool version, which determines the formats that members write and send. Absent"
            + " while no member reports it.")
    public PoolVersionStatus version;

    @JsonPropertyDescription("The state of each zone.")
    public List<PoolZoneStatus> zones;
}
