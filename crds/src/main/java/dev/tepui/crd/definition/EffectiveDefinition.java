package dev.tepui.crd.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.Autoscaling;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The effective form of a Table's spec in this release: the definition that is sent to the pool, and advice about what
 * was omitted. Fields that storage nodes do not implement yet are accepted, omitted and reported, so that ACK manifests
 * work unchanged.
 *
 * @param definition the CreateTable request for the pool, plus the settings of separate API calls
 * @param streamSinks the sinks for the pool; empty if the spec does not specify any
 * @param autoscaling the autoscaling bounds, normalized by {@link CapacityBounds}
 * @param advice warnings for the user; empty if every field in the spec has an effect
 */
public record EffectiveDefinition(
        ObjectNode definition, Optional<ArrayNode> streamSinks, Autoscaling autoscaling, List<Advice> advice) {
    /**
     * A warning for the user about the spec.
     *
     * @param message a sentence that names the field
     */
    public record Advice(ConditionReason reason, String message) {}

    private static final String BILLING_MODE = "BillingMode";
    private static final String LOCAL_INDEXES = "LocalSecondaryIndexes";
    private static final String GLOBAL_INDEXES = "GlobalSecondaryIndexes";
    private static final String VECTOR_INDEXES = "VectorIndexes";
    private static final String CONTINUOUS_BACKUPS = "PointInTimeRecoverySpecification";
    private static final String RESOURCE_POLICY = "ResourcePolicy";
    /** Not a member of CreateTable. The pool accepts it in table declarations. */
    private static final String STREAM_POLICY = "StreamResourcePolicy";

    private static final String SEARCH_SCHEMA = "SearchSchema";
    private static final String NON_KEY_ATTRIBUTES = "NonKeyAttributes";
    private static final String ATTRIBUTE_DEFINITIONS = "AttributeDefinitions";
    private static final String ATTRIBUTE_NAME = "AttributeName";

    public EffectiveDefinition {
        advice = List.copyOf(advice);
    }

    public static EffectiveDefinition of(TableSpec spec) {
        ObjectNode definition = CreateTableRequest.of(spec);
        List<Advice> advice = new ArrayList<>();
        warnAboutUnusedAttributes(definition, advice);
        // Encryption is configured per pool, not per table.
        definition.remove("SSESpecification");
        SpecInsights.declare(spec, definition)
                .forEach(mode -> advice.add(noEffect(mode + ": has no effect without contributorInsights.")));
        dropUnusedCapacity(definition, advice);
        Autoscaling autoscaling = CapacityBounds.of(spec);
        applyAutoscaling(definition, autoscaling, advice);
        normalizePolicies(definition);
        normalizeReplicas(definition, advice);
        dropUnusedViewType(definition);
        dropUnusedRecoveryPeriod(definition, advice);
        dropEmptyLists(definition);
        defaultTagValues(definition);
        UsedAttributes.removeUnused(definition);
        return new EffectiveDefinition(definition, SinkDefinitions.of(spec), autoscaling, advice);
    }

    /** Whether the table or its stream has a resource policy. */
    public boolean hasPolicy() {
        return definition.has(RESOURCE_POLICY) || definition.has(STREAM_POLICY);
    }

    /**
     * CreateTable rejects an attribute definition that no key uses, and AWS silently drops it after an update. The
     * operator drops it with a warning.
     */
    private static void warnAboutUnusedAttributes(ObjectNode definition, List<Advice> advice) {
        Set<String> used = UsedAttributes.of(definition);
        for (JsonNode attribute : definition.path(ATTRIBUTE_DEFINITIONS)) {
            String name = attribute.path(ATTRIBUTE_NAME).asText();
            if (!used.contains(name)) {
                advice.add(unusedAttribute(name));
            }
        }
    }

    /** The warning about an attribute definition that the spec does not use. */
    public static Advice unusedAttribute(String name) {
        return new Advice(
                ConditionReason.UNUSED_ATTRIBUTE_DEFINITION,
                "attributeDefinitions: no key uses " + name + "; the definition is ignored.");
    }

    /** An empty policy means no policy, and a disabled stream has no policy. */
    private static void normalizePolicies(ObjectNode definition) {
        if (definition.path(RESOURCE_POLICY).asText().isEmpty()) {
            definition.remove(RESOURCE_POLICY);
        }
        if (definition.path("StreamSpecification") instanceof ObjectNode stream) {
            JsonNode policy = stream.remove(RESOURCE_POLICY);
            if (policy != null
                    && !policy.asText().isEmpty()
                    && stream.path("StreamEnabled").asBoolean()) {
                definition.set(STREAM_POLICY, policy);
            }
        }
    }

    /** Each region has its own Table, which specifies that region's settings. */
    private static void normalizeReplicas(ObjectNode definition, List<Advice> advice) {
        boolean specifiesMore = false;
        for (JsonNode replica : definition.path("Replicas")) {
            specifiesMore |= replica.size() > 1;
            ((ObjectNode) replica).retain("RegionName");
        }
        if (specifiesMore) {
            advice.add(noEffect(
                    "tableReplicas: only regionName has an effect; set the other fields in the Table of that region."));
        }
    }

    /** A manifest may keep the view type of a disabled stream, but CreateTable rejects that. */
    private static void dropUnusedViewType(ObjectNode definition) {
        if (definition.path("StreamSpecification") instanceof ObjectNode stream
                && !stream.path("StreamEnabled").asBoolean()) {
            stream.remove("StreamViewType");
        }
    }

    /** A manifest may keep the recovery period when it disables point-in-time recovery. */
    private static void dropUnusedRecoveryPeriod(ObjectNode definition, List<Advice> advice) {
        if (definition.path(CONTINUOUS_BACKUPS) instanceof ObjectNode recovery) {
            if (!recovery.has("PointInTimeRecoveryEnabled")) {
                definition.remove(CONTINUOUS_BACKUPS);
                advice.add(noEffect("continuousBackups: has no effect without pointInTimeRecoveryEnabled."));
            } else if (!recovery.path("PointInTimeRecoveryEnabled").asBoolean()) {
                recovery.remove("RecoveryPeriodInDays");
            }
        }
    }

    private static void dropUnusedCapacity(ObjectNode definition, List<Advice> advice) {
        boolean onDemand = isOnDemand(definition);
        dropUnusedCapacity(definition, "", onDemand, advice);
        for (JsonNode index : definition.path(GLOBAL_INDEXES)) {
            String field = "globalSecondaryIndexes[" + index.path("IndexName").asText() + "].";
            dropUnusedCapacity((ObjectNode) index, field, onDemand, advice);
        }
    }

    private static boolean isOnDemand(ObjectNode definition) {
        return "PAY_PER_REQUEST".equals(definition.path(BILLING_MODE).asText());
    }

    /** The pool keeps the bounds of an on-demand table, in case it returns to provisioned capacity. */
    private static void applyAutoscaling(ObjectNode definition, Autoscaling bounds, List<Advice> advice) {
        if (!isOnDemand(definition)) {
            CapacityBounds.completeCapacity(definition, bounds);
        } else if (!bounds.equals(CapacityBounds.NONE)) {
            advice.add(noEffect("autoscaling: has no effect while billingMode is PAY_PER_REQUEST."));
        }
    }

    /** @param field the path of {@code holder} in the spec, used as a prefix for member names */
    private static void dropUnusedCapacity(ObjectNode holder, String field, boolean onDemand, List<Advice> advice) {
        if (onDemand && holder.remove("ProvisionedThroughput") != null) {
            advice.add(noEffect(field + "provisionedThroughput: has no effect while billingMode is PAY_PER_REQUEST."));
        }
        if (!onDemand && holder.remove("OnDemandThroughput") != null) {
            advice.add(noEffect(field + "onDemandThroughput: has no effect while billingMode is PROVISIONED."));
        }
    }

    /**
     * CreateTable rejects empty lists, which in a manifest mean "none". Only empty lists of global and vector indexes
     * are kept, because they remove the table's existing indexes.
     */
    private static void dropEmptyLists(ObjectNode definition) {
        if (definition.path(LOCAL_INDEXES).isEmpty()) {
            definition.remove(LOCAL_INDEXES);
        }
        dropEmptyNonKeyAttributes(definition.path(LOCAL_INDEXES));
        dropEmptyNonKeyAttributes(definition.path(GLOBAL_INDEXES));
        dropEmptyNonKeyAttributes(definition.path(VECTOR_INDEXES));
        for (JsonNode index : definition.path(VECTOR_INDEXES)) {
            if (index.path(SEARCH_SCHEMA).isEmpty()) {
                ((ObjectNode) index).remove(SEARCH_SCHEMA);
            }
        }
    }

    private static void dropEmptyNonKeyAttributes(JsonNode indexes) {
        for (JsonNode index : indexes) {
            if (index.path("Projection") instanceof ObjectNode projection
                    && projection.path(NON_KEY_ATTRIBUTES).isEmpty()) {
                projection.remove(NON_KEY_ATTRIBUTES);
            }
        }
    }

    /** A manifest may omit the value of a tag. In the API, the value is then empty. */
    private static void defaultTagValues(ObjectNode definition) {
        for (JsonNode tag : definition.path("Tags")) {
            if (tag instanceof ObjectNode withoutValue && !tag.has("Value")) {
                withoutValue.put("Value", "");
            }
        }
    }

    private static Advice noEffect(String message) {
        return new Advice(ConditionReason.FIELD_WITHOUT_EFFECT, message);
    }
}
