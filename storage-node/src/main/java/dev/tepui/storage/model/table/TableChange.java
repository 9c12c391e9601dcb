package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A change requested by UpdateTable, UpdateTimeToLive, TagResource, PutResourcePolicy or a similar operation. It covers
 * the parts of a definition that may change while the table has items. A null part stays unchanged. Applying a change
 * is idempotent. Create one with {@link #builder}.
 *
 * @param capacity the capacity change; never null
 * @param simple the values to set; never null
 * @param tags the tag change; never null
 * @param stream the stream specification; null for no change
 * @param indexes the changes to global secondary indexes and vector indexes; possibly empty, never null
 * @param attributes the definitions of those indexes' key attributes; others are ignored; possibly empty, never null
 * @param timeToLive the TTL specification; null for no change
 * @param continuousBackups the continuous backups specification; null for no change
 * @param policy the policy change; null for no change
 * @param replica the change to the replica regions; null for no change
 * @param insights the Contributor Insights setting of the table or of one index; null for no change
 */
public record TableChange(
        CapacityChange capacity,
        SimpleSettings simple,
        TagChange tags,
        StreamSpecification stream,
        List<IndexChange> indexes,
        List<AttributeDefinition> attributes,
        TimeToLiveSpecification timeToLive,
        ContinuousBackupsSpecification continuousBackups,
        PolicyChange policy,
        ReplicaChange replica,
        InsightsSetting insights) {

    /** The prefix of many DynamoDB error messages. */
    public static final String INVALID = "One or more parameter values were invalid: ";

    /** DynamoDB's error for provisioned throughput on an on-demand table. */
    public static final String THROUGHPUT_NOT_ALLOWED =
            INVALID + "Neither ReadCapacityUnits nor WriteCapacityUnits can be specified "
                    + "when BillingMode is PAY_PER_REQUEST";

    /** DynamoDB's error for switching an on-demand table to provisioned mode without throughput. */
    public static final String NO_THROUGHPUT =
            INVALID + "ProvisionedThroughput must be specified when BillingMode is PROVISIONED";

    private static final long NO_MAXIMUM = -1;

    /** Returns DynamoDB's error for provisioned throughput on an index of an on-demand table. */
    public static String indexNotProvisioned(String index) {
        return INVALID + "ProvisionedThroughput should not be specified for index: " + index
                + " when BillingMode is PAY_PER_REQUEST";
    }

    /** Returns DynamoDB's error for an index without throughput on a provisioned table. */
    public static String indexWithoutThroughput(String index) {
        return INVALID + "ProvisionedThroughput must be specified for index: " + index;
    }

    /** Returns DynamoDB's error for on-demand maxima on a provisioned table, or on one of its indexes. */
    public static String notOnDemand(Throughput maxima, String indexOrNull) {
        return INVALID + (maxima.readUnits() == 0 ? "MaxWriteRequestUnits" : "MaxReadRequestUnits")
                + " for OnDemandThroughput" + (indexOrNull == null ? "" : " for " + subject(indexOrNull))
                + " cannot be specified when the table BillingMode is PROVISIONED";
    }

    /** Returns how DynamoDB's throughput errors name an index, or the table if the argument is null. */
    public static String subject(String indexOrNull) {
        return indexOrNull == null ? "table" : "index : " + indexOrNull;
    }

    /** A change to one global secondary index or vector index. */
    public sealed interface IndexChange {
        /** The index's name. */
        String name();

        /** Whether the change affects a vector index. */
        default boolean isVectorIndexChange() {
            return this instanceof DeleteVectors || this instanceof Create(VectorIndex ignored);
        }

        /** Creates an index. */
        record Create(IndexDefinition index) implements IndexChange {
            @Override
            public String name() {
                return index.name();
            }
        }

        /** Changes an index's throughput. Values that are null or 0 stay unchanged. */
        record Update(
                String name, Throughput provisionedThroughput, Throughput onDemandThroughput, Throughput warmThroughput)
                implements IndexChange {}

        /** Deletes a global secondary index. */
        record Delete(String name) implements IndexChange {}

        /** Deletes a vector index. */
        record DeleteVectors(String name) implements IndexChange {}
    }

    /** Returns a builder for an initially empty change. */
    public static TableChangeBuilder builder() {
        return new TableChangeBuilder();
    }

    /** Returns a builder initialized with this change. */
    public TableChangeBuilder toBuilder() {
        return new TableChangeBuilder(this);
    }

    /** Creates a change to tags only. */
    public static TableChange ofTags(List<Tag> tags, List<String> removedTags) {
        return builder().tags(tags).removedTags(removedTags).build();
    }

    /**
     * Creates a change to provisioned units only.
     *
     * @param indexOrNull the index name, or null for the table itself
     */
    public static TableChange ofUnits(String indexOrNull, Throughput units) {
        return indexOrNull == null
                ? builder().provisionedThroughput(units).build()
                : builder()
                        .indexes(List.of(new IndexChange.Update(indexOrNull, units, null, null)))
                        .build();
    }

    /** Creates a change to the time to live only. */
    public static TableChange of(TimeToLiveSpecification timeToLive) {
        return builder().timeToLive(timeToLive).build();
    }

    /** Creates a change to continuous backups only. */
    public static TableChange of(ContinuousBackupsSpecification continuousBackups) {
        return builder().continuousBackups(continuousBackups).build();
    }

    /** Creates a change to a policy only. */
    public static TableChange of(PolicyChange policy) {
        return builder().policy(policy).build();
    }

    /** Creates a change to the replica regions only. */
    public static TableChange of(ReplicaChange replica) {
        return builder().replica(replica).build();
    }

    /** Whether the change only disables continuous backups. A table that is being deleted waits for them. */
    public boolean onlyEndsBackups() {
        return continuousBackups != null && !continuousBackups.enabled() && equals(of(continuousBackups));
    }

    /** The definition after the change, if there is no {@link #problem}. */
    public TableDefinition applyTo(TableDefinition present) {
        boolean onDemand = capacity.modeAfter(present) == BillingMode.PAY_PER_REQUEST;
        Options options = present.options();
        List<GlobalIndex> globalIndexes = indexesAfter(present.globalIndexes(), onDemand);
        List<VectorIndex> vectorIndexes = vectorIndexesAfter(present.vectorIndexes());
        List<String> replicas = replica == null ? options.replicas() : replica.applyTo(options.replicas());
        StreamSpecification streamAfter = StreamSpecification.of(stream, options.stream(), replicas);
        return new TableDefinition(
                present.name(),
                present.attributesFor(TableDefinition.concat(globalIndexes, vectorIndexes), attributes),
                present.keySchema(),
                present.localIndexes(),
                globalIndexes,
                capacity.modeAfter(present),
                onDemand ? null : merged(capacity.provisionedThroughput(), present.provisionedThroughput(), 0),
                new Options(
                        simple.or(options.simple()),
                        onDemand
                                ? merged(capacity.onDemandThroughput(), options.onDemandThroughput(), NO_MAXIMUM)
                                : null,
                        tags.applyTo(options.tags()),
                        merged(capacity.warmThroughput(), options.warmThroughput(), 0),
                        streamAfter,
                        timeToLive == null ? options.timeToLive() : timeToLive,
                        continuousBackups == null
                                ? options.continuousBackups()
                                : continuousBackups.after(options.continuousBackups()),
                        ResourcePolicies.of(
                                policy == null ? null : policy.applyTo(options.policies()),
                                options.policies(),
                                streamAfter),
                        replicas,
                        vectorIndexes.isEmpty() ? null : vectorIndexes,
                        InsightsSettings.merge(
                                insights == null ? null : List.of(insights), options.insights(), globalIndexes)));
    }

    private List<VectorIndex> vectorIndexesAfter(List<VectorIndex> present) {
        Map<String, VectorIndex> byName = new LinkedHashMap<>();
        present.forEach(index -> byName.put(index.name(), index));
        for (IndexChange change : indexes) {
            if (change instanceof IndexChange.Create(VectorIndex index)) {
                byName.put(index.name(), index);
            } else if (change instanceof IndexChange.DeleteVectors(var name)) {
                byName.remove(name);
            }
        }
        return List.copyOf(byName.values());
    }

    private List<GlobalIndex> indexesAfter(List<GlobalIndex> present, boolean onDemand) {
        Map<String, GlobalIndex> byName = new LinkedHashMap<>();
        present.forEach(index -> byName.put(index.name(), index));
        for (IndexChange change : indexes) {
            switch (change) {
                case IndexChange.Create(GlobalIndex index) -> byName.put(index.name(), index);
                case IndexChange.Delete(var name) -> byName.remove(name);
                case IndexChange.Create(VectorIndex ignored) -> {}
                case IndexChange.DeleteVectors ignored -> {}
                case IndexChange.Update update ->
                    byName.computeIfPresent(update.name(), (name, index) -> updated(index, update));
            }
        }
        return byName.values().stream().map(index -> fitting(index, onDemand)).toList();
    }

    private static GlobalIndex updated(GlobalIndex index, IndexChange.Update update) {
        return new GlobalIndex(
                index.name(),
                index.keySchema(),
                index.projection(),
                merged(update.provisionedThroughput(), index.provisionedThroughput(), 0),
                merged(update.onDemandThroughput(), index.onDemandThroughput(), NO_MAXIMUM),
                merged(update.warmThroughput(), index.warmThroughput(), 0));
    }

    /** Keeps only the kind of index throughput that matches the table's billing mode. */
    private static GlobalIndex fitting(GlobalIndex index, boolean onDemand) {
        return index.withProvisionedThroughput(onDemand ? null : index.provisionedThroughput())
                .withOnDemandThroughput(onDemand ? index.onDemandThroughput() : null);
    }

    static Throughput merged(Throughput wanted, Throughput present, long otherwise) {
        if (wanted == null) {
            return present;
        }
        Throughput rest = present == null ? new Throughput(otherwise, otherwise) : present;
        return new Throughput(
                wanted.readUnits() == 0 ? rest.readUnits() : wanted.readUnits(),
                wanted.writeUnits() == 0 ? rest.writeUnits() : wanted.writeUnits());
    }

    /** Returns the reason to reject the change in the table's current state, or null if it is valid. */
    public ChangeRejection rejection(Table table) {
        TableDefinition present = table.definition();
        String ofTimeToLive = timeToLive == null ? null : table.timeToLive().problem(timeToLive);
        String problem = ofTimeToLive == null ? problem(present) : ofTimeToLive;
        if (problem != null) {
            return ChangeRejection.validation(problem);
        }
        ChangeRejection ofPolicy = policy == null ? null : policy.rejection(present);
        if (ofPolicy != null) {
            return ofPolicy;
        }
        TableDefinition after = applyTo(present);
        ChangeRejection ofIndexes = new IndexChanges(this, table, after).rejection();
        if (ofIndexes != null) {
            return ofIndexes;
        }
        return table.mustWaitFor(after) ? ChangeRejection.inUse("Table is being updated: " + table.name()) : null;
    }

    /**
     * Returns DynamoDB's error if the change is invalid regardless of operations in progress, or null. Does not check
     * indexes.
     */
    String problem(TableDefinition present) {
        String ofCapacity = capacity.problem(present);
        if (ofCapacity != null) {
            return ofCapacity;
        }
        if (stream != null && stream.enabled() && present.streamViewType() != null) {
            return "Table already has an enabled stream: TableName: " + present.name();
        }
        if (stream != null && !stream.enabled() && !present.replicas().isEmpty()) {
            return INVALID + "Disabling Stream is not allowed for a Global Table replica.";
        }
        if (stream != null && !stream.enabled() && present.streamViewType() == null) {
            return "Table has no stream to disable: TableName: " + present.name();
        }
        TableDefinition after = applyTo(present);
        if (after.options().tags().size() > TableDefinition.TAGS_MAX) {
            return TableDefinition.TOO_MANY_TAGS;
        }
        if (capacity.warmThroughput() == null) {
            return null;
        }
        TableChange withoutWarmThroughput = toBuilder().warmThroughput(null).build();
        return WarmThroughputRules.problemOfUpdate(
                capacity.warmThroughput(),
                withoutWarmThroughput.applyTo(present).warmThroughput(),
                null);
    }

    /**
     * Returns a copy without attribute definitions that conflict with the types of the table's attributes, which keep
     * their types.
     */
    public TableChange keepingTypesOf(TableDefinition present) {
        return toBuilder()
                .attributes(attributes.stream()
                        .filter(attribute -> present.typeOf(attribute.name()) == null
                                || present.typeOf(attribute.name()) == attribute.type())
                        .toList())
                .build();
    }

    /** Returns DynamoDB's error for requesting the throughput that a table or index already has. */
    static String unchanged(Throughput throughput, String indexOrNull) {
        return "The provisioned throughput for the " + (indexOrNull == null ? "table" : "index " + indexOrNull)
                + " will not change. The requested value equals the current value."
                + same("ReadCapacityUnits", throughput.readUnits(), indexOrNull)
                + same("WriteCapacityUnits", throughput.writeUnits(), indexOrNull)
                + " Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.";
    }

    private static String same(String units, long value, String indexOrNull) {
        return " Current " + units + " provisioned for the " + (indexOrNull == null ? "table" : "index") + ": " + value
                + ". Requested " + units + ": " + value + ".";
    }
}
