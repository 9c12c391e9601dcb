package dev.tepui.crd.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.Autoscaling;
import dev.tepui.crd.v1alpha1.CapacityRange;
import dev.tepui.crd.v1alpha1.IndexAutoscaling;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Normalizes the autoscaling bounds in a Table's spec to the form that a pool reports, so that the two can be compared:
 * defaults are filled in, indexes are sorted by name, and empty entries are dropped.
 */
public final class CapacityBounds {
    /** No autoscaling. */
    static final Autoscaling NONE = new Autoscaling(null, null, null);

    /** The default target utilization. */
    private static final int TARGET_PERCENT = 70;

    private CapacityBounds() {}

    static Autoscaling of(TableSpec spec) {
        Autoscaling bounds = Objects.requireNonNullElse(spec.autoscaling, NONE);
        List<IndexAutoscaling> indexes = Optional.ofNullable(bounds.indexes()).stream()
                .flatMap(List::stream)
                .filter(index -> index.read() != null || index.write() != null)
                .map(index -> new IndexAutoscaling(index.indexName(), complete(index.read()), complete(index.write())))
                .sorted(Comparator.comparing(IndexAutoscaling::indexName))
                .toList();
        return new Autoscaling(complete(bounds.read()), complete(bounds.write()), indexes.isEmpty() ? null : indexes);
    }

    private static CapacityRange complete(CapacityRange rangeOrNull) {
        return rangeOrNull == null || rangeOrNull.targetUtilizationPercent() != null
                ? rangeOrNull
                : new CapacityRange(rangeOrNull.minCapacityUnits(), rangeOrNull.maxCapacityUnits(), TARGET_PERCENT);
    }

    /** A table or index with both read and write autoscaling may omit its capacity, and then starts at the minimum. */
    static void completeCapacity(ObjectNode definition, Autoscaling bounds) {
        completeCapacity(definition, bounds.read(), bounds.write());
        for (JsonNode index : definition.path("GlobalSecondaryIndexes")) {
            Optional.ofNullable(bounds.indexes()).stream()
                    .flatMap(List::stream)
                    .filter(scaled ->
                            scaled.indexName().equals(index.path("IndexName").asText()))
                    .forEach(scaled -> completeCapacity((ObjectNode) index, scaled.read(), scaled.write()));
        }
    }

    private static void completeCapacity(ObjectNode holder, CapacityRange readOrNull, CapacityRange writeOrNull) {
        if (!holder.has("ProvisionedThroughput") && readOrNull != null && writeOrNull != null) {
            holder.putObject("ProvisionedThroughput")
                    .put("ReadCapacityUnits", readOrNull.minCapacityUnits())
                    .put("WriteCapacityUnits", writeOrNull.minCapacityUnits());
        }
    }
}
