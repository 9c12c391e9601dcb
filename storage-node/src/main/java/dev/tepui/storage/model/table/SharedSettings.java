package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of a global table that are equal in all regions: billing mode and capacity, global secondary indexes,
 * vector indexes, table class and time to live. Pure.
 *
 * @param definition a definition with only these settings, in canonical form, so that equal settings are equal
 *     definitions. It leaves vector indexes unspecified if there have never been any, and when it is sent to regions
 *     that do not support them
 */
public record SharedSettings(TableDefinition definition) {
    private static final String STANDARD = "STANDARD";
    private static final Throughput NO_MAXIMUM = new Throughput(-1, -1);

    /** Extracts the shared settings of an existing table. */
    public static SharedSettings of(TableDefinition table) {
        List<GlobalIndex> indexes = table.globalIndexes().stream()
                .map(index -> index.withOnDemandThroughput(maxima(index.onDemandThroughput()))
                        .withWarmThroughput(null))
                .toList();
        Options options = table.options();
        return of(
                table,
                indexes,
                table,
                options.simple().tableClass() == null
                        ? STANDARD
                        : options.simple().tableClass(),
                table.timeToLiveAttribute() == null ? null : options.timeToLive());
    }

    /**
     * Builds the canonical form.
     *
     * @param keys the definition that supplies the keys and the vector indexes
     */
    private static SharedSettings of(
            TableDefinition keys,
            List<GlobalIndex> indexes,
            TableDefinition capacity,
            String tableClass,
            TimeToLiveSpecification timeToLive) {
        TableDefinition global = new TableDefinition(
                keys.name(),
                keys.attributes(),
                keys.keySchema(),
                List.of(),
                indexes.stream().sorted(Comparator.comparing(GlobalIndex::name)).toList(),
                capacity.billingMode(),
                capacity.provisionedThroughput(),
                Options.NONE
                        .withSimple(SimpleSettings.NONE.withTableClass(tableClass))
                        .withOnDemandThroughput(maxima(capacity.options().onDemandThroughput()))
                        .withTimeToLive(timeToLive));
        TableDefinition plain = global.withVectorIndexes(plain(keys.options().vectorIndexes()));
        return new SharedSettings(plain.withAttributes(plain.attributesFor(plain.placedIndexes(), List.of()).stream()
                .sorted(Comparator.comparing(AttributeDefinition::name))
                .toList()));
    }

    /** Returns the vector indexes in canonical order, or null if they are unspecified. */
    private static List<VectorIndex> plain(List<VectorIndex> vectorsOrNull) {
        return vectorsOrNull == null
                ? null
                : vectorsOrNull.stream()
                        .sorted(Comparator.comparing(VectorIndex::name))
                        .map(VectorIndex::sorted)
                        .toList();
    }

    /** Normalizes the two representations of "no maximum". */
    private static Throughput maxima(Throughput onDemandOrNull) {
        return NO_MAXIMUM.equals(onDemandOrNull) ? null : onDemandOrNull;
    }

    /**
     * Applies a change of a table that may not have these settings yet. The changed parts become the desired settings,
     * and the other parts stay as they are here.
     */
    SharedSettings changed(SharedSettings before, SharedSettings after) {
        if (before.equals(after)) {
            return this;
        }
        List<GlobalIndex> indexes = changed(byName(), before.byName(), after.byName());
        List<VectorIndex> vectors = before.vectorsByName().equals(after.vectorsByName())
                ? definition.options().vectorIndexes()
                : changed(vectorsByName(), before.vectorsByName(), after.vectorsByName());
        TableDefinition attributes = definition.withAttributes(
                Stream.concat(after.definition.attributes().stream(), definition.attributes().stream())
                        .distinct()
                        .toList());
        return of(
                attributes.withVectorIndexes(vectors),
                indexes,
                before.hasCapacityOf(after) ? definition : after.definition,
                before.tableClass().equals(after.tableClass()) ? tableClass() : after.tableClass(),
                Objects.equals(before.timeToLive(), after.timeToLive()) ? timeToLive() : after.timeToLive());
    }

    /** Applies the difference between {@code before} and {@code after} to the desired entries. */
    private static <T> List<T> changed(Map<String, T> wanted, Map<String, T> before, Map<String, T> after) {
        Map<String, T> changed = new TreeMap<>(wanted);
        before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(changed::remove);
        after.forEach((name, index) -> {
            if (!index.equals(before.get(name))) {
                changed.put(name, index);
            }
        });
        return List.copyOf(changed.values());
    }

    /** Whether these settings specify the vector indexes, possibly as an empty list. */
    public boolean specifiesVectors() {
        return definition.options().vectorIndexes() != null;
    }

    private Map<String, VectorIndex> vectorsByName() {
        Map<String, VectorIndex> byName = new TreeMap<>();
        definition.vectorIndexes().forEach(index -> byName.put(index.name(), index));
        return byName;
    }

    private Map<String, GlobalIndex> byName() {
        Map<String, GlobalIndex> byName = new TreeMap<>();
        definition.globalIndexes().forEach(index -> byName.put(index.name(), index));
        return byName;
    }

    private String tableClass() {
        return definition.options().simple().tableClass();
    }

    private TimeToLiveSpecification timeToLive() {
        return definition.options().timeToLive();
    }

    private Throughput onDemand() {
        return definition.options().onDemandThroughput();
    }

    private boolean hasCapacityOf(SharedSettings other) {
        return definition.billingMode() == other.definition.billingMode()
                && Objects.equals(definition.provisionedThroughput(), other.definition.provisionedThroughput())
                && Objects.equals(onDemand(), other.onDemand());
    }

    /** Returns human-readable names of the settings that differ; empty if none do. */
    public List<String> differencesTo(SharedSettings other) {
        List<String> names = new ArrayList<>();
        if (!hasCapacityOf(other)) {
            names.add("capacity");
        }
        if (!tableClass().equals(other.tableClass())) {
            names.add("table class");
        }
        if (!byName().equals(other.byName())) {
            names.add("global secondary indexes");
        }
        if (!vectorsByName().equals(other.vectorsByName())) {
            names.add("vector indexes");
        }
        if (!Objects.equals(timeToLive(), other.timeToLive())) {
            names.add("time to live");
        }
        return names;
    }

    /**
     * Returns the next change from these settings towards the desired ones, or null if they are equal. Only one index
     * is created or deleted at a time.
     */
    public TableChange nextChangeTowards(SharedSettings wanted) {
        Map<String, GlobalIndex> present = byName();
        Map<String, GlobalIndex> after = wanted.byName();
        for (GlobalIndex index : present.values()) {
            GlobalIndex other = after.get(index.name());
            if (other == null || !other.hasShapeOf(index)) {
                return change(List.of(new IndexChange.Delete(index.name())), List.of(), null);
            }
        }
        Map<String, VectorIndex> vectors = vectorsByName();
        Map<String, VectorIndex> vectorsAfter = wanted.specifiesVectors() ? wanted.vectorsByName() : vectors;
        for (VectorIndex index : vectors.values()) {
            if (!index.equals(vectorsAfter.get(index.name()))) {
                return change(List.of(new IndexChange.DeleteVectors(index.name())), List.of(), null);
            }
        }
        List<IndexChange> updates = present.values().stream()
                .filter(index -> !index.equals(after.get(index.name())))
                .map(index -> update(after.get(index.name())))
                .toList();
        if (!updates.isEmpty() || !hasCapacityOf(wanted) || !tableClass().equals(wanted.tableClass())) {
            return capacityChange(wanted, updates);
        }
        IndexDefinition missing = Stream.<IndexDefinition>concat(
                        after.values().stream(), vectorsAfter.values().stream())
                .filter(index -> !present.containsKey(index.name()) && !vectors.containsKey(index.name()))
                .findFirst()
                .orElse(null);
        if (missing != null) {
            return change(
                    List.of(new IndexChange.Create(missing)),
                    wanted.definition.attributes().stream()
                            .filter(attribute -> missing.definedAttributes().contains(attribute.name()))
                            .toList(),
                    null);
        }
        if (Objects.equals(timeToLive(), wanted.timeToLive())) {
            return null;
        }
        return change(
                List.of(),
                List.of(),
                timeToLive() == null
                        ? wanted.timeToLive()
                        : new TimeToLiveSpecification(timeToLive().attributeName(), false));
    }

    private static IndexChange update(GlobalIndex wanted) {
        boolean isProvisioned = wanted.provisionedThroughput() != null;
        return new IndexChange.Update(
                wanted.name(),
                wanted.provisionedThroughput(),
                isProvisioned ? null : Objects.requireNonNullElse(wanted.onDemandThroughput(), NO_MAXIMUM),
                null);
    }

    private TableChange capacityChange(SharedSettings wanted, List<IndexChange> updates) {
        TableDefinition after = wanted.definition;
        boolean isProvisioned = after.billingMode() == BillingMode.PROVISIONED;
        boolean sameUnits = Objects.equals(definition.provisionedThroughput(), after.provisionedThroughput());
        return TableChange.builder()
                .billingMode(definition.billingMode() == after.billingMode() ? null : after.billingMode())
                .provisionedThroughput(sameUnits ? null : after.provisionedThroughput())
                .onDemandThroughput(
                        isProvisioned || Objects.equals(onDemand(), wanted.onDemand())
                                ? null
                                : Objects.requireNonNullElse(wanted.onDemand(), NO_MAXIMUM))
                .simple(SimpleSettings.NONE.withTableClass(
                        tableClass().equals(wanted.tableClass()) ? null : wanted.tableClass()))
                .indexes(updates)
                .build();
    }

    private static TableChange change(
            List<IndexChange> indexes, List<AttributeDefinition> attributes, TimeToLiveSpecification timeToLive) {
        return TableChange.builder()
                .indexes(indexes)
                .attributes(attributes)
                .timeToLive(timeToLive)
                .build();
    }
}
