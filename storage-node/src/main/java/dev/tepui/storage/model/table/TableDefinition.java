package dev.tepui.storage.model.table;

import dev.tepui.storage.model.item.AttributeValue;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The definition of a table, as given in CreateTable. Optional parts are null when not given, so that DescribeTable can
 * echo them accurately. Names follow DynamoDB.
 *
 * @param name the table name, 3 to 255 characters
 * @param attributes the attribute definitions, at least those of the key
 * @param keySchema one HASH element, then at most one RANGE element
 * @param localIndexes the local secondary indexes in CreateTable order, which never change; possibly empty, never null
 * @param globalIndexes the global secondary indexes, possibly empty; null if unspecified, which is never the case for
 *     an existing table
 * @param billingMode the billing mode; defaults to PROVISIONED
 * @param provisionedThroughput the provisioned units; null with PAY_PER_REQUEST
 * @param options the remaining settings
 */
@RecordBuilder
public record TableDefinition(
        String name,
        List<AttributeDefinition> attributes,
        List<KeyElement> keySchema,
        List<LocalIndex> localIndexes,
        List<GlobalIndex> globalIndexes,
        BillingMode billingMode,
        Throughput provisionedThroughput,
        Options options)
        implements TableDefinitionBuilder.With {

    /** The maximum number of tags per table. Source: DynamoDB's limits. */
    public static final int TAGS_MAX = 50;

    /** DynamoDB's error for exceeding the tag limit. */
    public static final String TOO_MANY_TAGS = "Number of Tags exceed the current limit for the provided ResourceArn";

    /** The maximum number of global secondary indexes per table. Source: DynamoDB's limits. */
    public static final int GLOBAL_INDEXES_MAX = 20;

    /**
     * The maximum number of attributes projected by name, across all secondary indexes of a table. Source: DynamoDB's
     * limits.
     */
    private static final int PROJECTED_MAX = 100;

    /** The error for exceeding the limit on projected attributes. */
    public static final String TOO_MANY_PROJECTED = "One or more parameter values were invalid: Number of"
            + " NonKeyAttributes of all indexes exceeds the per-table limit of " + PROJECTED_MAX;

    /** The warm throughput of a new on-demand table. Source: DynamoDB's documentation of warm throughput. */
    static final Throughput ON_DEMAND_WARM = new Throughput(12_000, 4_000);

    /** An attribute that is part of a key. */
    public record AttributeDefinition(String name, KeyType type) {}

    /** The types that a key attribute may have. */
    public enum KeyType {
        /** String. */
        S,
        /** Number. */
        N,
        /** Binary. */
        B;

        /** Returns the key type of a value, or null if the value is null or cannot be a key. */
        public static KeyType of(AttributeValue value) {
            return switch (value) {
                case AttributeValue.S ignored -> S;
                case AttributeValue.N ignored -> N;
                case AttributeValue.B ignored -> B;
                case null, default -> null;
            };
        }
    }

    /** An element of a key schema: {@code role} is HASH or RANGE. */
    public record KeyElement(String attribute, Role role) {}

    /** The role of an attribute in a key. */
    public enum Role {
        /** Partition key. */
        HASH,
        /** Sort key. */
        RANGE
    }

    /** A local secondary index: the table's partition key together with another sort key. */
    public record LocalIndex(String name, String sortAttribute, Projection projection) {}

    /**
     * A global secondary index.
     *
     * @param keySchema one to four HASH elements, then zero to four RANGE elements
     * @param provisionedThroughput the provisioned units; null with PAY_PER_REQUEST
     * @param onDemandThroughput the maxima in request units, −1 for no maximum; null when not given
     * @param warmThroughput the requested units per second, 0 if not requested; null when not given
     */
    @RecordBuilder
    public record GlobalIndex(
            String name,
            List<KeyElement> keySchema,
            Projection projection,
            Throughput provisionedThroughput,
            Throughput onDemandThroughput,
            Throughput warmThroughput)
            implements IndexDefinition, TableDefinitionGlobalIndexBuilder.With {
        @Override
        public List<String> definedAttributes() {
            return keySchema.stream().map(KeyElement::attribute).toList();
        }

        /** Returns the warm throughput that the table's billing mode alone gives the index. */
        private Throughput baselineThroughput() {
            return provisionedThroughput == null ? ON_DEMAND_WARM : provisionedThroughput;
        }

        /** Returns the effective warm throughput: that of the billing mode, or the requested one where it is higher. */
        public Throughput effectiveWarmThroughput() {
            return maxThroughput(baselineThroughput(), warmThroughput);
        }

        /** Whether this is the same index, ignoring throughput. */
        public boolean hasShapeOf(GlobalIndex other) {
            return name.equals(other.name)
                    && keySchema.equals(other.keySchema)
                    && projection.isSameAs(other.projection);
        }
    }

    /**
     * The attributes that an index holds besides the keys of table and index.
     *
     * @param nonKeyAttributes with INCLUDE at least one, otherwise empty
     */
    public record Projection(ProjectionType type, List<String> nonKeyAttributes) {
        /** Returns a copy whose attributes are sorted by name, as DynamoDB describes them. */
        public Projection sorted() {
            return new Projection(type, nonKeyAttributes.stream().sorted().toList());
        }

        /** Whether both projections are equal, ignoring attribute order. */
        public boolean isSameAs(Projection other) {
            return type == other.type && Set.copyOf(nonKeyAttributes).equals(Set.copyOf(other.nonKeyAttributes));
        }
    }

    /** How much of an item an index holds. */
    public enum ProjectionType {
        /** The keys of table and index. */
        KEYS_ONLY,
        /** The keys and the named attributes. */
        INCLUDE,
        /** The whole item. */
        ALL
    }

    /** How capacity is billed. */
    public enum BillingMode {
        /** Reserved read and write units. */
        PROVISIONED,
        /** On demand. */
        PAY_PER_REQUEST
    }

    /** Read and write capacity units per second. */
    public record Throughput(long readUnits, long writeUnits) {
        /** Returns the maximum of both throughputs, separately for reads and writes. */
        Throughput atLeast(Throughput other) {
            return new Throughput(Math.max(readUnits, other.readUnits), Math.max(writeUnits, other.writeUnits));
        }
    }

    /** A tag of the table. */
    public record Tag(String key, String value) {}

    /**
     * The table settings that do not affect where items are stored.
     *
     * @param simple completed with the defaults
     * @param onDemandThroughput the maxima in request units, −1 for no maximum; null when not given
     * @param tags possibly empty, never null
     * @param warmThroughput the requested units per second, 0 if not requested; null when not given
     * @param stream null when not given
     * @param timeToLive null when not given
     * @param continuousBackups null when not given
     * @param policies null when not given, or if an existing table has none
     * @param replicas the desired replica regions, excluding the pool's own; null when not given
     * @param vectorIndexes null when not given, or if an existing table has none
     * @param insights the Contributor Insights settings; those that a declaration omits stay unchanged; null for none
     */
    @RecordBuilder
    public record Options(
            SimpleSettings simple,
            Throughput onDemandThroughput,
            List<Tag> tags,
            Throughput warmThroughput,
            StreamSpecification stream,
            TimeToLiveSpecification timeToLive,
            ContinuousBackupsSpecification continuousBackups,
            ResourcePolicies policies,
            List<String> replicas,
            List<VectorIndex> vectorIndexes,
            List<InsightsSetting> insights)
            implements TableDefinitionOptionsBuilder.With {
        /** Specifies nothing. */
        public static final Options NONE = TableDefinitionOptionsBuilder.builder()
                .simple(SimpleSettings.NONE)
                .tags(List.of())
                .build();

        public Options {
            simple = simple.or(SimpleSettings.DEFAULTS);
        }
    }

    /** Returns the view type of the table's stream, or null if it has none. */
    public StreamSpecification.ViewType streamViewType() {
        return options.stream() == null ? null : options.stream().viewType();
    }

    /**
     * Whether the indexes exceed the per-table limit on attributes projected by name. An attribute that two indexes
     * project counts twice.
     */
    public static boolean projectsTooMuch(List<LocalIndex> local, List<GlobalIndex> global) {
        Stream<Projection> all = Stream.concat(
                local.stream().map(LocalIndex::projection), global.stream().map(GlobalIndex::projection));
        return all.mapToInt(one -> one.nonKeyAttributes().size()).sum() > PROJECTED_MAX;
    }

    /** Returns the TTL attribute, or null if items do not expire. */
    public String timeToLiveAttribute() {
        TimeToLiveSpecification specification = options.timeToLive();
        return specification == null || !specification.enabled() ? null : specification.attributeName();
    }

    /** The partition key's name. */
    public String hashAttribute() {
        return keySchema.get(0).attribute();
    }

    /** The sort key's name, or null when the table has none. */
    public String rangeAttribute() {
        return keySchema.size() > 1 ? keySchema.get(1).attribute() : null;
    }

    /** Returns the warm throughput that the billing mode alone gives the table. */
    private Throughput baselineThroughput() {
        return billingMode == BillingMode.PAY_PER_REQUEST ? ON_DEMAND_WARM : provisionedThroughput;
    }

    /** Returns the effective warm throughput: that of the billing mode, or the requested one where it is higher. */
    public Throughput warmThroughput() {
        return maxThroughput(baselineThroughput(), options.warmThroughput());
    }

    /**
     * Returns this definition with the settings of another definition of the same table. Lists keep their order, on
     * which index numbers depend, and previously requested warm throughput is kept. The stream, global indexes,
     * policies and time to live stay unchanged where {@code other} leaves them unspecified.
     */
    public TableDefinition withSettingsOf(TableDefinition other) {
        Options wanted = other.options();
        List<GlobalIndex> indexes = other.globalIndexes() == null ? globalIndexes : other.globalIndexes();
        List<VectorIndex> vectors = wanted.vectorIndexes() == null ? options.vectorIndexes() : wanted.vectorIndexes();
        List<String> replicas = wanted.replicas() == null ? options.replicas() : wanted.replicas();
        StreamSpecification stream = StreamSpecification.of(wanted.stream(), options.stream(), replicas);
        return new TableDefinition(
                name,
                attributesFor(concat(indexes, vectors), other.attributes()),
                keySchema,
                localIndexes,
                indexes,
                other.billingMode(),
                other.provisionedThroughput(),
                new Options(
                        wanted.simple(),
                        wanted.onDemandThroughput(),
                        wanted.tags(),
                        maxThroughput(wanted.warmThroughput(), options.warmThroughput()),
                        stream,
                        wanted.timeToLive() == null ? options.timeToLive() : wanted.timeToLive(),
                        wanted.continuousBackups() == null
                                ? options.continuousBackups()
                                : wanted.continuousBackups().after(options.continuousBackups()),
                        ResourcePolicies.of(wanted.policies(), options.policies(), stream),
                        replicas,
                        vectors == null || vectors.isEmpty() ? null : vectors,
                        InsightsSettings.merge(wanted.insights(), options.insights(), indexes)));
    }

    /** Normalizes this definition for an existing table, so that it describes what the table has. */
    public TableDefinition ofExisting() {
        StreamSpecification stream = StreamSpecification.of(options.stream(), null, options.replicas());
        Options existing = options.withStream(stream)
                .withPolicies(ResourcePolicies.of(options.policies(), null, stream))
                .withVectorIndexes(vectorIndexes().isEmpty() ? null : vectorIndexes());
        return InsightsSettings.ofNewTable(withGlobalIndexes(globalIndexes == null ? List.of() : globalIndexes)
                .withOptions(existing));
    }

    /** Returns a copy with other replica regions; null leaves them unspecified. */
    public TableDefinition withReplicas(List<String> replicas) {
        return withOptions(options.withReplicas(replicas));
    }

    /** Returns a copy with other vector indexes; null leaves them unspecified. */
    public TableDefinition withVectorIndexes(List<VectorIndex> indexesOrNull) {
        return withOptions(options.withVectorIndexes(indexesOrNull));
    }

    /** Returns the desired vector indexes; never null. */
    public List<VectorIndex> vectorIndexes() {
        return options.vectorIndexes() == null ? List.of() : options.vectorIndexes();
    }

    /**
     * Returns all indexes that are partitioned independently of the table: global secondary indexes, then vector
     * indexes.
     */
    public List<IndexDefinition> placedIndexes() {
        return concat(globalIndexes, options.vectorIndexes());
    }

    static List<IndexDefinition> concat(List<GlobalIndex> global, List<VectorIndex> vectorsOrNull) {
        return Stream.<IndexDefinition>concat(
                        global.stream(), vectorsOrNull == null ? Stream.of() : vectorsOrNull.stream())
                .toList();
    }

    /** Returns the desired replica regions; never null. */
    public List<String> replicas() {
        return options.replicas() == null ? List.of() : options.replicas();
    }

    /** Returns a copy with other policies; null leaves them unspecified. */
    public TableDefinition with(ResourcePolicies policies) {
        return withOptions(options.withPolicies(policies));
    }

    /**
     * Returns the attribute definitions for a table with the given indexes: those current and additional definitions
     * that a key or search schema needs, in order.
     */
    public List<AttributeDefinition> attributesFor(
            List<? extends IndexDefinition> indexes, List<AttributeDefinition> more) {
        Set<String> needed = new HashSet<>();
        keySchema.forEach(element -> needed.add(element.attribute()));
        localIndexes.forEach(index -> needed.add(index.sortAttribute()));
        indexes.forEach(index -> needed.addAll(index.definedAttributes()));
        return Stream.concat(attributes.stream(), more.stream())
                .distinct()
                .filter(attribute -> needed.contains(attribute.name()))
                .toList();
    }

    /** Whether continuous backups are requested. */
    public boolean wantsContinuousBackups() {
        return options.continuousBackups() != null
                && options.continuousBackups().enabled();
    }

    private static Throughput maxThroughput(Throughput oneOrNull, Throughput otherOrNull) {
        if (oneOrNull == null || otherOrNull == null) {
            return oneOrNull == null ? otherOrNull : oneOrNull;
        }
        return oneOrNull.atLeast(otherOrNull);
    }

    /** The defined type of an attribute, or null when it is not defined. */
    public KeyType typeOf(String attribute) {
        for (AttributeDefinition definition : attributes) {
            if (definition.name().equals(attribute)) {
                return definition.type();
            }
        }
        return null;
    }
}
