package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import java.util.Map;

/**
 * The desired state of a pool. Fields are initialized to their schema defaults, so that an object created in code
 * matches one read from an API server.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StoragePoolSpec {

    @Required
    @JsonPropertyDescription("The 1, 3 or 5 zones (failure domains) of the pool. Each zone stores one complete copy"
            + " of the data. A pool with three zones tolerates the loss of one, and a pool with five zones"
            + " the loss of two. When the list changes, the pool moves its data and keeps serving.")
    public List<PoolZone> zones;

    @Default("1")
    @Min(1)
    @Max(64)
    @SpecReplicas
    @JsonPropertyDescription("The number of members in each zone, from 1 to 64. When it changes, the pool rebalances"
            + " its replication groups and keeps serving. Removed members stop after their groups have moved."
            + " `kubectl scale` sets this field. Defaults to 1.")
    public Integer cells = 1;

    @JsonPropertyDescription("Scales `cells` automatically with the load. Omit `cells` from the manifest when you"
            + " use it, because the operator does not override a field that you apply. Only default pools"
            + " have it by default.")
    public PoolAutoscaling autoscaling;

    @Min(1)
    @Max(256)
    @JsonPropertyDescription("The initial number of replication groups, from 1 to 256. The pool splits groups"
            + " automatically when it needs more. Defaults to 1 per cell, or 1 for every 4 CPUs of a member's limit,"
            + " up to 3 per cell. Immutable after the pool has bootstrapped.")
    public Integer replicationGroups;

    @Default("us-east-1")
    @JsonPropertyDescription("The region name of the pool. It is part of every ARN, and identifies the pool to its"
            + " peers. Defaults to `us-east-1`. Immutable after the pool has bootstrapped.")
    public String region = "us-east-1";

    @JsonPropertyDescription("The container image of the members. Defaults to the storage node image that the"
            + " operator is configured with. A change causes a rolling restart.")
    public String image;

    @JsonPropertyDescription("The pull policy of the image: `Always`, `IfNotPresent` or `Never`. If omitted, the"
            + " Kubernetes default applies.")
    public String imagePullPolicy;

    @JsonPropertyDescription("The CPU and memory of each member. `limits.memory` is required and must be at least"
            + " 512Mi, because a member sizes its heap and caches from it. Defaults to a memory request and"
            + " limit of 1Gi. If `cpu` is not specified, new members request 250m. A change causes a rolling"
            + " restart.")
    public ResourceRequirements resources = new ResourceRequirementsBuilder()
            .addToRequests("memory", new Quantity("1", "Gi"))
            .addToLimits("memory", new Quantity("1", "Gi"))
            .build();

    @JsonPropertyDescription("The persistent volume of each member.")
    public PoolStorage storage = new PoolStorage(null, null, null, null, null);

    @JsonPropertyDescription("Controls how the pool deletes expired items from tables with time to live (TTL).")
    public PoolTimeToLive timeToLive = new PoolTimeToLive(null, null);

    @JsonPropertyDescription("Limits the capacity units that clients may consume per second, regardless of the"
            + " tables' billing mode. Requests above a quota are throttled. Defaults to no limits. A change"
            + " takes effect within seconds, without a restart.")
    public PoolQuotas quotas;

    @JsonPropertyDescription("Lets other namespaces keep tables in this pool, each in its own account."
            + " Requires `authentication: Required`. Disabled by default. A change needs no"
            + " restart.")
    public PoolSharing sharing;

    @Default("false")
    @JsonPropertyDescription("If true, all members stop and the pool serves no requests. The volumes and their data"
            + " are kept. Set it to false to resume. Defaults to false.")
    public Boolean hibernated = false;

    @JsonPropertyDescription("The weekly windows in which the operator may restart members for a change of the"
            + " image, resources or configuration. Scaling does not wait for a window. If omitted or empty,"
            + " members can be restarted at any time.")
    public List<MaintenanceWindow> maintenanceWindows;

    @JsonPropertyDescription("The tolerations of the members' pods. A change causes a rolling restart.")
    public List<Toleration> tolerations;

    @JsonPropertyDescription("Additional annotations of the members' pods. A change causes a rolling restart.")
    public Map<String, String> podAnnotations;

    @JsonPropertyDescription("Customizes the members' pods. It has the structure of a Kubernetes pod template. A"
            + " change causes a rolling restart.")
    public MemberPodTemplate podTemplate;

    @JsonPropertyDescription("Customizes the client Service `<pool>`, for example its type or its load balancer"
            + " annotations. A change needs no restart.")
    public EndpointService serviceTemplate;

    @JsonPropertyDescription("The pools in other regions, usually in other clusters, with which this pool may"
            + " replicate global tables. You can use the same list in all regions. Adding the first peer or"
            + " removing the last one causes a rolling restart. Other changes need none.")
    public List<PoolPeer> peers;

    @JsonPropertyDescription(
            "Customizes the Service `<pool>-regions`, through which peers reach this pool. A change needs no restart.")
    public EndpointService regionServiceTemplate;

    @JsonPropertyDescription("The object store that backups, point-in-time recovery (PITR), imports and exports"
            + " require. A change causes a rolling restart, except in `recovery`. Existing backups are not"
            + " moved to a new store.")
    public PoolObjectStore objectStore;

    @JsonPropertyDescription("Configures TLS for clients on port 8443, and mutual TLS (mTLS) between the members and"
            + " with the operator. Enabled by default, with certificates that the operator issues and rotates.")
    public PoolTls tls;

    @JsonPropertyDescription(
            "Controls the NetworkPolicy that admits only members to the replication port. A change needs no restart.")
    public PoolNetworkPolicy networkPolicy;

    @JsonPropertyDescription("Serves DynamoDB Accelerator (DAX) clients on port 8111, and with TLS on port 9111."
            + " Disabled by default. Enabling or disabling it causes a rolling restart.")
    public PoolAccelerator accelerator;

    @JsonPropertyDescription("Enables encryption at rest for the members' files and for backups. Disabled by"
            + " default. Enabling it causes a rolling restart. It cannot be removed after the pool has"
            + " bootstrapped.")
    public PoolEncryption encryption;

    @JsonPropertyDescription("Controls client authentication and authorization. `Required` rejects unauthenticated"
            + " and unauthorized requests. `Observe` allows them and lists the clients in"
            + " `status.access.refused`. `None` disables all checks. Defaults to `Required`, unless the chart"
            + " value `authentication` sets another mode for new pools. If you remove the field, the pool keeps its"
            + " mode. A change needs no restart. It"
            + " normally takes effect within a minute, and within two if the operator cannot annotate the"
            + " pods.")
    public String authentication;

    @JsonPropertyDescription("Controls the audit log. `Tables` logs table-level requests and all denied requests."
            + " `Items` also logs item requests, which slows the members down. `None` disables the audit log."
            + " Defaults to `Tables`. A change causes a rolling restart.")
    public String audit;

    @Min(0)
    @Max(60)
    @JsonPropertyDescription("The share of each member's memory that is reserved for vector indexes, from 0 to 60"
            + " percent. The block cache shrinks accordingly. A member keeps all vectors of its replication"
            + " groups in memory, at about 5 bytes per dimension. Defaults to 5. A change causes a rolling"
            + " restart.")
    public Integer vectorMemoryPercent;

    @Min(1)
    @Max(8760)
    @JsonPropertyDescription("The time in which the members check all their files and compare all replicas,"
            + " from 1 to 8760 hours. Defaults to 168, which is a week. A change causes a"
            + " rolling restart.")
    public Integer verificationIntervalHours;

    @Min(0)
    @Max(60_000)
    @JsonPropertyDescription("The duration from which the members log a request with its phases, up to 60000"
            + " milliseconds. Defaults to 100, and 0 disables that log. A change causes a rolling restart.")
    public Integer slowRequestMillis;

    @Pattern("^https?://(([a-z0-9]([-a-z0-9]*[a-z0-9])?[.])*[a-z]([-a-z0-9]*[a-z0-9])?[.]?"
            + "|((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9]))"
            + "(:[0-9]{1,5})?(/[-a-zA-Z0-9._~/]*)?$")
    @JsonPropertyDescription("The OTLP/HTTP endpoint of an OpenTelemetry collector, such as"
            + " `http://collector.monitoring:4318`. It receives spans for the requests that clients have sampled."
            + " Defaults to no tracing. A change causes a rolling restart.")
    public String otlpEndpoint;

    @JsonPropertyDescription("The DynamoDB tables that migrations may access with the members' AWS identity, as"
            + " `region/table`. A final `*` matches any rest. Migrations with their own Secret are not restricted."
            + " Defaults to none. A change causes a rolling restart.")
    @Size(max = 100)
    public List<String> allowedMigrationSources;

    @JsonPropertyDescription("The proxy and the private CAs of all HTTP connections to object stores, key services,"
            + " sinks, migration sources and trace collectors. Defaults to the chart value `egress`, which this field"
            + " replaces as a whole. A change causes a rolling restart.")
    public PoolEgress egress;
}
