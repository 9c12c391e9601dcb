package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Splits shared settings into the values that are versioned separately, and assembles them again. Pure.
 *
 * <p>The keys are stored and sent to other regions: never change them. A deleted index and a disabled time to live have
 * no value. The capacity of an index has its own key, so that changing it cannot undo a concurrent deletion.
 */
final class SettingValues {
    private static final String CAPACITY = "capacity";
    private static final String TABLE_CLASS = "tableClass";
    private static final String TIME_TO_LIVE = "timeToLive";
    private static final String INDEX = "index/";
    private static final String INDEX_CAPACITY = "indexCapacity/";

    /** One setting. */
    sealed interface Value {}

    private record Capacity(BillingMode billingMode, Throughput provisioned, Throughput onDemand) implements Value {}

    private record TableClass(String name) implements Value {}

    private record Expiry(TimeToLiveSpecification specification) implements Value {}

    /** A global secondary index without its capacity, or a vector index; both kinds share one namespace. */
    private record Index(IndexDefinition definition, List<AttributeDefinition> attributes) implements Value {}

    private record IndexCapacity(Throughput provisioned, Throughput onDemand) implements Value {}

    private SettingValues() {}

    /** The values by key, in a new map. */
    static SortedMap<String, Value> of(SharedSettings settings) {
        TableDefinition table = settings.definition();
        Options options = table.options();
        SortedMap<String, Value> values = new TreeMap<>();
        values.put(
                CAPACITY,
                new Capacity(table.billingMode(), table.provisionedThroughput(), options.onDemandThroughput()));
        values.put(TABLE_CLASS, new TableClass(options.simple().tableClass()));
        if (options.timeToLive() != null) {
            values.put(TIME_TO_LIVE, new Expiry(options.timeToLive()));
        }
        for (GlobalIndex index : table.globalIndexes()) {
            values.put(INDEX + index.name(), index(table, withCapacity(index, null, null)));
            values.put(
                    INDEX_CAPACITY + index.name(),
                    new IndexCapacity(index.provisionedThroughput(), index.onDemandThroughput()));
        }
        table.vectorIndexes().forEach(index -> values.put(INDEX + index.name(), index(table, index)));
        return values;
    }

    private static Index index(TableDefinition table, IndexDefinition index) {
        return new Index(
                index,
                table.attributes().stream()
                        .filter(attribute -> index.definedAttributes().contains(attribute.name()))
                        .toList());
    }

    private static GlobalIndex withCapacity(GlobalIndex index, Throughput provisioned, Throughput onDemand) {
        return new GlobalIndex(index.name(), index.keySchema(), index.projection(), provisioned, onDemand, null);
    }

    /** Whether a key is that of the capacity of an index. */
    static boolean isIndexCapacity(String key) {
        return key.startsWith(INDEX_CAPACITY);
    }

    static boolean haveSameBillingMode(Map<String, Value> one, Map<String, Value> other) {
        return ((Capacity) one.get(CAPACITY)).billingMode() == ((Capacity) other.get(CAPACITY)).billingMode();
    }

    /**
     * The settings with these values; null if no table can have all of them. An index whose capacity does not match the
     * billing mode gets the units of a provisioned table, or no maximum in an on-demand table.
     *
     * @param like supplies the table's name and key, and whether an empty list of vector indexes is specified
     */
    static SharedSettings assemble(SharedSettings like, Map<String, Value> values) {
        TableDefinition keys = like.definition();
        Capacity capacity = (Capacity) values.get(CAPACITY);
        Set<AttributeDefinition> attributes = new LinkedHashSet<>(keys.attributesFor(List.of(), List.of()));
        List<GlobalIndex> globals = new ArrayList<>();
        List<VectorIndex> vectors = new ArrayList<>();
        for (Value value : values.values()) {
            if (value instanceof Index index) {
                attributes.addAll(index.attributes());
                switch (index.definition()) {
                    case GlobalIndex global ->
                        globals.add(billed(global, values.get(INDEX_CAPACITY + global.name()), capacity));
                    case VectorIndex vector -> vectors.add(vector);
                }
            }
        }
        Options options = Options.NONE
                .withSimple(SimpleSettings.NONE.withTableClass(((TableClass) values.get(TABLE_CLASS)).name()))
                .withOnDemandThroughput(capacity.onDemand())
                .withTimeToLive(values.get(TIME_TO_LIVE) instanceof Expiry(var specification) ? specification : null);
        TableDefinition table = new TableDefinition(
                        keys.name(),
                        List.copyOf(attributes),
                        keys.keySchema(),
                        List.of(),
                        globals,
                        capacity.billingMode(),
                        capacity.provisioned(),
                        options)
                .withVectorIndexes(vectors.isEmpty() && !like.specifiesVectors() ? null : vectors);
        return isValid(table) ? SharedSettings.of(table) : null;
    }

    private static GlobalIndex billed(GlobalIndex index, Value valueOrNull, Capacity table) {
        IndexCapacity own = valueOrNull instanceof IndexCapacity known ? known : new IndexCapacity(null, null);
        return table.billingMode() == BillingMode.PROVISIONED
                ? withCapacity(index, Objects.requireNonNullElse(own.provisioned(), table.provisioned()), null)
                : withCapacity(index, null, own.onDemand());
    }

    /** Checks the rules that span several settings; each value was validated where it was set. */
    private static boolean isValid(TableDefinition table) {
        List<AttributeDefinition> attributes = table.attributes();
        return attributes.stream().map(AttributeDefinition::name).distinct().count() == attributes.size()
                && table.globalIndexes().size() <= TableDefinition.GLOBAL_INDEXES_MAX
                && table.vectorIndexes().size() <= VectorIndex.PER_TABLE_MAX
                && !TableDefinition.projectsTooMuch(List.of(), table.globalIndexes())
                && VectorIndexRules.problem(table.vectorIndexes(), attributes, table.billingMode()) == null;
    }
}
