package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndexRules;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Derives the definition of a restored table from its source and the restore request. Keys, indexes and capacity come
 * from the source unless the request overrides them. The source's other settings (stream, time to live, tags, deletion
 * protection, table class) are not restored.
 */
public final class RestoredTableJson {
    private static final String GLOBAL = "GlobalSecondaryIndexOverride";
    private static final String LOCAL = "LocalSecondaryIndexOverride";
    private static final String VECTORS = "VectorIndexOverride";
    private static final List<String> MAXIMA = List.of("MaxReadRequestUnits", "MaxWriteRequestUnits");

    private final TableDefinition source;
    private final Structure request;

    /** The request's billing mode override; null if there is none. */
    private final BillingMode overridden;

    private final BillingMode billingMode;

    private RestoredTableJson(TableDefinition source, Structure request) {
        this.source = source;
        this.request = request;
        String override = request.string("BillingModeOverride");
        this.overridden = override == null ? null : BillingMode.valueOf(override);
        this.billingMode = overridden == null ? source.billingMode() : overridden;
    }

    /**
     * Returns the table definition that a restore request asks for.
     *
     * @throws ApiError if an override conflicts with the source or with another override
     */
    public static TableDefinition definition(TableDefinition source, Structure request) {
        return new RestoredTableJson(source, request).definition();
    }

    private TableDefinition definition() {
        Structure provisioned = request.structure("ProvisionedThroughputOverride");
        Structure onDemand = request.structure("OnDemandThroughputOverride");
        check(provisioned, onDemand, null);
        Throughput units =
                provisioned == null ? source.provisionedThroughput() : CapacityJson.provisionedIn(provisioned, null);
        Throughput maxima = maxima(source.options().onDemandThroughput(), onDemand, null);
        Set<String> names = new HashSet<>();
        List<LocalIndex> localIndexes = localIndexes(names);
        List<GlobalIndex> globalIndexes = globalIndexes(names);
        List<VectorIndex> vectorIndexes = vectorIndexes(names);
        TableDefinition restored = new TableDefinition(
                        request.string("TargetTableName"),
                        source.attributes(),
                        source.keySchema(),
                        localIndexes,
                        globalIndexes.isEmpty() ? null : globalIndexes,
                        billingMode,
                        billingMode == BillingMode.PROVISIONED ? units : null,
                        Options.NONE.withOnDemandThroughput(maxima))
                .withVectorIndexes(vectorIndexes.isEmpty() ? null : vectorIndexes);
        List<IndexDefinition> placed = new ArrayList<>(globalIndexes);
        placed.addAll(vectorIndexes);
        return restored.withAttributes(restored.attributesFor(placed, List.of()));
    }

    /** Rejects capacity settings that conflict with the billing mode, for the table or for the named index. */
    private void check(Structure provisionedOrNull, Structure onDemandOrNull, String indexOrNull) {
        if (overridden == BillingMode.PROVISIONED && provisionedOrNull == null) {
            throw rejected(
                    "Must override ProvisionedThroughput if BillingMode is overridden to PROVISIONED", indexOrNull);
        }
        String obstacle = obstacleToMaxima(provisionedOrNull != null);
        for (String maximum : MAXIMA) {
            if (obstacle != null && onDemandOrNull != null && onDemandOrNull.has(maximum)) {
                throw rejected("Cannot override " + maximum + " for OnDemandThroughput " + obstacle, indexOrNull);
            }
        }
        if (provisionedOrNull != null && billingMode == BillingMode.PAY_PER_REQUEST) {
            throw rejected(
                    "Cannot override ProvisionedThroughput "
                            + (overridden == null
                                    ? "unless BillingMode is PROVISIONED"
                                    : "if BillingMode is overridden to PAY_PER_REQUEST"),
                    indexOrNull);
        }
    }

    private String obstacleToMaxima(boolean isProvisionedGiven) {
        if (overridden == BillingMode.PROVISIONED) {
            return "when BillingMode is PROVISIONED";
        }
        if (isProvisionedGiven) {
            return "when ProvisionedThroughputOverride is present";
        }
        return billingMode == BillingMode.PROVISIONED ? "unless BillingModeOverride is PAY_PER_REQUEST" : null;
    }

    private static ApiError rejected(String text, String indexOrNull) {
        return ApiError.validation(
                "Invalid Request: " + text + (indexOrNull == null ? "" : " for index " + indexOrNull));
    }

    /** Returns the source's on-demand maximums with the overrides applied; null if there are none. */
    private Throughput maxima(Throughput sourceOrNull, Structure overrideOrNull, String indexOrNull) {
        if (billingMode == BillingMode.PROVISIONED) {
            return null;
        }
        Throughput override = CapacityJson.onDemandIn(overrideOrNull, indexOrNull);
        boolean isOverridden = override != null && (override.readUnits() != 0 || override.writeUnits() != 0);
        if (!isOverridden) {
            return sourceOrNull;
        }
        Throughput base = sourceOrNull == null ? new Throughput(0, 0) : sourceOrNull;
        return CapacityJson.newMaxima(new Throughput(
                override.readUnits() == 0 ? base.readUnits() : override.readUnits(),
                override.writeUnits() == 0 ? base.writeUnits() : override.writeUnits()));
    }

    private List<LocalIndex> localIndexes(Set<String> names) {
        if (!request.has(LOCAL)) {
            source.localIndexes().forEach(index -> names.add(index.name()));
            return source.localIndexes();
        }
        List<LocalIndex> left = new ArrayList<>(source.localIndexes());
        List<LocalIndex> indexes = new ArrayList<>();
        for (Structure entry : request.structures(LOCAL)) {
            String name = entry.string("IndexName");
            List<KeyElement> keys = KeysJson.elements(entry);
            Projection projection = ProjectionJson.read(entry);
            LocalIndex same = left.stream()
                    .filter(index ->
                            keyOf(index).equals(keys) && index.projection().isSameAs(projection))
                    .findFirst()
                    .orElseThrow(() -> unknownIndex(name));
            left.remove(same);
            checkNew(name, names);
            indexes.add(new LocalIndex(name, same.sortAttribute(), same.projection()));
        }
        return indexes;
    }

    private List<KeyElement> keyOf(LocalIndex index) {
        return List.of(
                new KeyElement(source.hashAttribute(), Role.HASH), new KeyElement(index.sortAttribute(), Role.RANGE));
    }

    private List<GlobalIndex> globalIndexes(Set<String> names) {
        List<GlobalIndex> left = new ArrayList<>(source.globalIndexes());
        List<GlobalIndex> indexes = new ArrayList<>();
        if (!request.has(GLOBAL)) {
            for (GlobalIndex index : left) {
                check(null, null, index.name());
                checkNew(index.name(), names);
                indexes.add(with(index, index.name(), index.provisionedThroughput(), null));
            }
            return indexes;
        }
        for (Structure entry : request.structures(GLOBAL)) {
            String name = entry.string("IndexName");
            List<KeyElement> keys = KeysJson.elements(entry);
            Projection projection = ProjectionJson.read(entry);
            GlobalIndex same = left.stream()
                    .filter(index ->
                            index.keySchema().equals(keys) && index.projection().isSameAs(projection))
                    .findFirst()
                    .orElseThrow(() -> unknownIndex(name));
            left.remove(same);
            checkNew(name, names);
            Structure provisioned = entry.structure("ProvisionedThroughput");
            check(provisioned, entry.structure("OnDemandThroughput"), name);
            if (provisioned == null && billingMode == BillingMode.PROVISIONED) {
                throw rejected("Must specify provisioned throughput", name);
            }
            indexes.add(with(same, name, CapacityJson.provisionedIn(provisioned, name), entry));
        }
        return indexes;
    }

    private GlobalIndex with(GlobalIndex same, String name, Throughput provisioned, Structure entryOrNull) {
        Structure onDemand = entryOrNull == null ? null : entryOrNull.structure("OnDemandThroughput");
        return new GlobalIndex(
                name,
                same.keySchema(),
                same.projection(),
                billingMode == BillingMode.PROVISIONED ? provisioned : null,
                maxima(same.onDemandThroughput(), onDemand, name),
                entryOrNull == null ? null : CapacityJson.warm(entryOrNull, name));
    }

    /** Returns the source's vector indexes, or those that the request lists, under the names that it gives them. */
    private List<VectorIndex> vectorIndexes(Set<String> names) {
        List<VectorIndex> indexes = source.vectorIndexes();
        if (request.has(VECTORS)) {
            List<VectorIndex> left = new ArrayList<>(indexes);
            indexes = request.structures(VECTORS).stream()
                    .map(VectorIndexesJson::index)
                    .map(wanted -> {
                        VectorIndex same = left.stream()
                                .filter(wanted::hasShapeOf)
                                .findFirst()
                                .orElseThrow(() -> unknownIndex(wanted.name()));
                        left.remove(same);
                        return same.named(wanted.name());
                    })
                    .toList();
        }
        indexes.forEach(index -> checkNew(index.name(), names));
        String problem = VectorIndexRules.problem(indexes, source.attributes(), billingMode);
        if (problem != null) {
            throw ApiError.validation(problem);
        }
        return indexes;
    }

    private static void checkNew(String index, Set<String> names) {
        if (!names.add(index)) {
            throw ApiError.invalidParameter("Duplicate index name: " + index);
        }
    }

    private static ApiError unknownIndex(String index) {
        return rejected(
                "Index " + index + " does not match a secondary index that existed in the source table and cannot be"
                        + " created during the restore operation",
                null);
    }
}
