package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The desired table: the fields of ACK's Table, plus Tepui's own. A field that is not set is not managed. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class TableSpec {

    @Required
    @JsonPropertyDescription("The names and types of the attributes that the keys and search schemas of the table"
            + " and its indexes use. A definition that none of them uses is ignored.")
    @Size(max = 170)
    public List<AttributeDefinition> attributeDefinitions;

    @JsonPropertyDescription("Scales provisioned capacity automatically with the load. `provisionedThroughput` is"
            + " then only the initial capacity. Capacity without a range here can be scaled through the"
            + " Application Auto Scaling API. Applies only if `billingMode` is `PROVISIONED`.")
    public Autoscaling autoscaling;

    @JsonPropertyDescription("The capacity mode: `PROVISIONED`, or `PAY_PER_REQUEST` for on-demand. You can change"
            + " it at any time. A new table defaults to `PROVISIONED`, as in DynamoDB.")
    public BillingMode billingMode;

    @JsonPropertyDescription("Configures point-in-time recovery (PITR), which requires `spec.objectStore` in the"
            + " StoragePool. Disabled by default.")
    public ContinuousBackups continuousBackups;

    @JsonPropertyDescription("Enables or disables Contributor Insights, which tracks the table's most accessed and"
            + " most throttled partition keys. Each global secondary index has its own setting. A new table defaults"
            + " to `DISABLED`.")
    public ContributorInsights contributorInsights;

    @JsonPropertyDescription("The keys that Contributor Insights tracks. Applies only if `contributorInsights` enables"
            + " it. A new table defaults to `ACCESSED_AND_THROTTLED_KEYS`.")
    public ContributorInsightsMode contributorInsightsMode;

    @JsonPropertyDescription("If true, neither DeleteTable nor deleting this resource deletes the table. It does not"
            + " protect against the deletion of the namespace or a restore in place. A new table defaults to"
            + " false.")
    public Boolean deletionProtectionEnabled;

    @JsonPropertyDescription("Up to 20 global secondary indexes. You can add and remove them while the table is in"
            + " use. If the field is omitted, the table keeps its current indexes. An empty list deletes"
            + " them.")
    @Size(max = 20)
    public List<GlobalSecondaryIndex> globalSecondaryIndexes;

    @Required
    @JsonPropertyDescription("The primary key: a `HASH` attribute (partition key), optionally followed by a `RANGE`"
            + " attribute (sort key). Immutable.")
    @Size(max = 2)
    public List<KeySchemaElement> keySchema;

    @JsonPropertyDescription("Up to 5 local secondary indexes, each with the table's partition key and a different"
            + " sort key. They can only be created together with the table. Immutable.")
    @Size(max = 5)
    public List<LocalSecondaryIndex> localSecondaryIndexes;

    @JsonPropertyDescription("Migrates a live table from DynamoDB or another compatible endpoint into this table,"
            + " which must be new or empty. The table rejects writes until the cutover. Removing the"
            + " field after the cutover ends the migration once no more late changes are expected, which takes at"
            + " least 15 minutes from the cutover. It cannot be removed earlier.")
    public Migration migration;

    @JsonPropertyDescription("The maximum throughput of the table. Requests above it are throttled. Applies only if"
            + " `billingMode` is `PAY_PER_REQUEST`. A new table defaults to no limit.")
    public OnDemandThroughput onDemandThroughput;

    @JsonPropertyDescription(
            "The StoragePool that holds the table. Defaults to the pool `default` in the same namespace. Immutable.")
    public PoolReference poolRef;

    @JsonPropertyDescription("The provisioned capacity of the table. Required if `billingMode` is `PROVISIONED`,"
            + " unless `autoscaling` has both a read and a write range, or `restoreFrom` is set. With"
            + " autoscaling, it is only the initial capacity.")
    public ProvisionedThroughput provisionedThroughput;

    @JsonPropertyDescription("The resource-based policy of the table and its indexes, as an IAM policy document in"
            + " JSON. Removing the field deletes the policy.")
    @Size(max = 20480)
    public String resourcePolicy;

    @JsonPropertyDescription("Creates the table from a backup or from another table at a point in time. Set exactly"
            + " one source, which must have this table's key schema. It has no effect on an existing table:"
            + " use `restoreInPlace` for that.")
    public RestoreSource restoreFrom;

    @JsonPropertyDescription("Replaces all items of the existing table with those of a backup or a point in time."
            + " The table keeps serving until an atomic switch, which also discards the writes made during"
            + " the restore. Removing the field before the switch cancels the restore.")
    public RestoreInPlace restoreInPlace;

    @JsonPropertyDescription("The namespaces whose Tables may clone this table with `restoreFrom.namespace`. They can"
            + " read all its items, at any recovery point and in any of its backups. Defaults to none.")
    @Size(max = 64)
    public List<String> allowClonesTo;

    @JsonPropertyDescription("Accepted for compatibility with ACK, but does not change how the table is stored."
            + " Encryption at rest is configured for all tables of a pool, in `spec.encryption` of the"
            + " StoragePool.")
    public SseSpecification sseSpecification;

    @JsonPropertyDescription("Up to 10 destinations to which the pool delivers item changes (change data capture):"
            + " HTTP endpoints, Lambda handlers or Kafka topics. By default, a new sink starts with the"
            + " next change, and needs no stream. If the field is omitted, the table keeps its current"
            + " sinks. An empty list removes them.")
    @Size(max = 10)
    public List<StreamSink> streamSinks;

    @JsonPropertyDescription(
            "Configures the table's stream, which clients read through the DynamoDB Streams API. Disabled by default.")
    public StreamSpecification streamSpecification;

    @JsonPropertyDescription("The table class: `STANDARD` or `STANDARD_INFREQUENT_ACCESS`. It is stored and reported"
            + " through the DynamoDB API, but has no effect on storage or performance.")
    public TableClass tableClass;

    @Required
    @JsonPropertyDescription("The name of the table in the DynamoDB API: 3 to 255 letters, digits, underscores,"
            + " hyphens and dots. Immutable.")
    @Size(max = 255)
    public String tableName;

    @JsonPropertyDescription("The regions to which the table is replicated as a global table. It requires"
            + " `spec.peers` in the StoragePool. The pool's own region is ignored, so you can apply the same"
            + " manifest in all regions. A region that you remove keeps its items and receives no more"
            + " changes. If the field is omitted, the table keeps its current regions.")
    @Size(max = 50)
    public List<TableReplica> tableReplicas;

    @JsonPropertyDescription(
            "Up to 50 tags. If the field is omitted, the table keeps its current tags. An empty list removes them.")
    @Size(max = 50)
    public List<Tag> tags;

    @JsonPropertyDescription(
            "Configures time to live (TTL), which deletes expired items automatically. Disabled by default.")
    public TimeToLive timeToLive;

    @JsonPropertyDescription("Up to 5 indexes for nearest-neighbour vector search. They require the billing mode"
            + " `PAY_PER_REQUEST`. You can add and remove them while the table is in use. If the field is"
            + " omitted, the table keeps its current indexes. An empty list deletes them.")
    @Size(max = 5)
    public List<VectorIndex> vectorIndexes;

    @JsonPropertyDescription("The warm throughput of the table. It is stored and reported through the DynamoDB API,"
            + " but reserves no capacity and does not affect throttling.")
    public WarmThroughput warmThroughput;
}
