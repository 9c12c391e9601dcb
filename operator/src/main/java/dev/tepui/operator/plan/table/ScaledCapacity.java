package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.ScaledUnits;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Preserves autoscaled capacity in a table's definition. The pool controls that capacity, and a manifest only specifies
 * its initial value. A different value in the pool is therefore not drift, and declarations use the pool's current
 * value.
 */
final class ScaledCapacity {
    private static final String CAPACITY = "ProvisionedThroughput";
    private static final Map<String, String> MEMBERS =
            Map.of("READ", "ReadCapacityUnits", "WRITE", "WriteCapacityUnits");

    private ScaledCapacity() {}

    /** @param wanted the desired definition, modified in place to have the current value of all autoscaled capacity */
    static ObjectNode preserveIn(ObjectNode wanted, TableState state) {
        for (ScaledUnits scaled : Objects.requireNonNullElse(state.scaledUnits(), List.<ScaledUnits>of())) {
            JsonNode holder = holder(wanted, scaled);
            JsonNode now = holder(state.definition(), scaled).path(CAPACITY).path(MEMBERS.get(scaled.units()));
            if (holder.path(CAPACITY) instanceof ObjectNode capacity && !now.isMissingNode()) {
                capacity.set(MEMBERS.get(scaled.units()), now);
            }
        }
        return wanted;
    }

    /** The part of a definition that holds the capacity; a missing node if the definition has no such index. */
    private static JsonNode holder(ObjectNode definition, ScaledUnits scaled) {
        return scaled.index() == null
                ? definition
                : definition
                        .path("GlobalSecondaryIndexes")
                        .valueStream()
                        .filter(index ->
                                scaled.index().equals(index.path("IndexName").asText()))
                        .findFirst()
                        .orElseGet(MissingNode::getInstance);
    }
}
