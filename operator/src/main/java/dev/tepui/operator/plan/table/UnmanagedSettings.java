package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.ScaledUnits;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.crd.definition.UsedAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Preserves the table settings that a resource does not specify. A declaration replaces the whole definition, so it
 * must include their current values from the pool.
 */
final class UnmanagedSettings {
    /** The definition members that are valid regardless of the other members. */
    private static final List<String> INDEPENDENT = CreateTableShape.withSimpleMembers("Tags");

    private static final String ON_DEMAND_THROUGHPUT = "OnDemandThroughput";
    private static final String GLOBAL_INDEXES = "GlobalSecondaryIndexes";
    private static final String VECTOR_INDEXES = "VectorIndexes";
    private static final String ATTRIBUTE_DEFINITIONS = "AttributeDefinitions";
    private static final String ATTRIBUTE_NAME = "AttributeName";
    private static final String CAPACITY = "ProvisionedThroughput";
    private static final Map<String, String> CAPACITY_MEMBERS =
            Map.of("READ", "ReadCapacityUnits", "WRITE", "WriteCapacityUnits");

    private UnmanagedSettings() {}

    /** Returns the desired definition, completed with the pool's values for everything that it omits. */
    static ObjectNode preserve(ObjectNode wanted, ObjectNode actual) {
        ObjectNode complete = wanted.deepCopy();
        INDEPENDENT.forEach(member -> keep(member, complete, actual));
        boolean onDemand = "PAY_PER_REQUEST".equals(wanted.path("BillingMode").asText());
        if (onDemand) {
            keep(ON_DEMAND_THROUGHPUT, complete, actual);
        }
        if (complete.has(GLOBAL_INDEXES)) {
            for (JsonNode index : complete.get(GLOBAL_INDEXES)) {
                keepOfIndex((ObjectNode) index, named(actual.path(GLOBAL_INDEXES), "IndexName", index), onDemand);
            }
        } else {
            keepIndexes(GLOBAL_INDEXES, complete, actual);
        }
        if (!complete.has(VECTOR_INDEXES)) {
            keepIndexes(VECTOR_INDEXES, complete, actual);
        }
        return complete;
    }

    private static void keepOfIndex(ObjectNode index, JsonNode actual, boolean onDemand) {
        keep("WarmThroughput", index, actual);
        if (onDemand) {
            keep(ON_DEMAND_THROUGHPUT, index, actual);
        }
    }

    /** Keeps all indexes of a list, with the definitions of the attributes that they use. */
    private static void keepIndexes(String indexes, ObjectNode complete, ObjectNode actual) {
        keep(indexes, complete, actual);
        Set<String> used = new HashSet<>();
        actual.path(indexes).forEach(index -> used.addAll(UsedAttributes.in(index)));
        for (JsonNode definition : actual.path(ATTRIBUTE_DEFINITIONS)) {
            boolean isDefined = !named(complete.path(ATTRIBUTE_DEFINITIONS), ATTRIBUTE_NAME, definition)
                    .isMissingNode();
            if (used.contains(definition.path(ATTRIBUTE_NAME).asText())
                    && !isDefined
                    && complete.path(ATTRIBUTE_DEFINITIONS) instanceof ArrayNode definitions) {
                definitions.add(definition);
            }
        }
    }

    private static void keep(String member, ObjectNode complete, JsonNode actual) {
        if (!complete.has(member) && actual.has(member)) {
            complete.set(member, actual.get(member));
        }
    }

    /** The list element with the same name as another object; a missing node if there is none. */
    private static JsonNode named(JsonNode list, String member, JsonNode as) {
        for (JsonNode element : list) {
            if (element.path(member).equals(as.path(member))) {
                return element;
            }
        }
        return MissingNode.getInstance();
    }

    /**
     * Preserves autoscaled capacity in a table's definition. The pool controls that capacity, and a manifest only
     * specifies its initial value. A different value in the pool is therefore not drift, and declarations use the
     * pool's current value.
     *
     * @param wanted the desired definition, modified in place to have the current value of all autoscaled capacity
     */
    static ObjectNode preserveScaledCapacity(ObjectNode wanted, TableState state) {
        for (ScaledUnits scaled : Objects.requireNonNullElse(state.scaledUnits(), List.<ScaledUnits>of())) {
            JsonNode holder = holder(wanted, scaled);
            JsonNode now = holder(state.definition(), scaled).path(CAPACITY).path(CAPACITY_MEMBERS.get(scaled.units()));
            if (holder.path(CAPACITY) instanceof ObjectNode capacity && !now.isMissingNode()) {
                capacity.set(CAPACITY_MEMBERS.get(scaled.units()), now);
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
