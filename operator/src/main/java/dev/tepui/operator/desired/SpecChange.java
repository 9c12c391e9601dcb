package dev.tepui.operator.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.crd.definition.SpecInsights;
import dev.tepui.crd.v1alpha1.ContributorInsights;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The change to a Table's spec that an SDK request causes.
 *
 * @param patch a JSON merge patch of the spec; empty if nothing changes. It also removes obsolete fields that no
 *     manager applies: the capacity of the other billing mode, and attribute definitions that only a deleted index used
 * @param fields the fields that the request sets or removes, excluding those that it leaves unchanged
 */
public record SpecChange(ObjectNode patch, List<SpecField> fields) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TAGS = "tags";
    private static final String VALUE = "value";

    /** Fields of a spec that UpdateTable, UpdateTimeToLive and UpdateContinuousBackups change. */
    private static final List<String> SETTINGS = CreateTableShape.withSimpleFields(
            "billingMode",
            "provisionedThroughput",
            "onDemandThroughput",
            "warmThroughput",
            "streamSpecification",
            "timeToLive",
            "continuousBackups");

    public SpecChange {
        fields = List.copyOf(fields);
    }

    /**
     * @param request the members of UpdateTable, UpdateTimeToLive and UpdateContinuousBackups to set (see
     *     {@link SpecPolicy}, {@link SpecReplicas} and {@link SpecInsights} for the rest); Tags to put and TagKeys to
     *     remove; and PresentTags, the table's tags in the pool, for a spec that does not specify tags
     * @param isApplied whether a manager applies a field, in which case it must not be removed as a side effect
     * @throws IllegalArgumentException if the request is not a JSON object, or an index update is invalid
     */
    public static SpecChange of(TableSpec present, JsonNode request, Predicate<SpecField> isApplied) {
        if (!request.isObject()) {
            throw new IllegalArgumentException("The table update must be a JSON object.");
        }
        ObjectNode spec = JSON.valueToTree(present);
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        List<SpecField> fields = new ArrayList<>();
        for (String field : SETTINGS) {
            JsonNode wanted = request.path(CreateTableShape.memberOf(field));
            if (!wanted.isMissingNode()) {
                set(field, CreateTableShape.rename(wanted, CreateTableShape::fieldOf), spec, patch, fields);
            }
        }
        if (request.has("Tags") || request.has("TagKeys")) {
            changeTags(spec, request, patch, fields);
        }
        SpecReplicas.change(spec, request, patch, fields);
        SpecPolicy.all(request).forEach(policy -> policy.change(spec, patch, fields));
        SpecIndexes indexes = new SpecIndexes(spec);
        fields.addAll(indexes.change(request, isApplied));
        applyInsights(request, spec, patch, indexes, fields);
        String unused = unusedIn(request.path("BillingMode"));
        if (unused != null) {
            if (spec.has(unused) && !isApplied.test(SpecField.of(unused))) {
                patch.putNull(unused);
            }
            indexes.remove(unused, isApplied);
        }
        indexes.putChangesInto(patch);
        return new SpecChange(patch, fields);
    }

    private static void set(String field, JsonNode wanted, JsonNode spec, ObjectNode patch, List<SpecField> fields) {
        JsonNode actual = spec.path(field);
        if (!wanted.isObject()) {
            if (!isSame(wanted, actual)) {
                patch.set(field, wanted);
                fields.add(SpecField.of(field));
            }
            return;
        }
        wanted.properties().forEach(part -> {
            if (!isSame(part.getValue(), actual.path(part.getKey()))) {
                patch.withObject("/" + field).set(part.getKey(), part.getValue());
                fields.add(SpecField.of(field, part.getKey()));
            }
        });
    }

    /** Compares as text, because an int and a long are the same number in JSON. */
    static boolean isSame(JsonNode wanted, JsonNode actual) {
        return !actual.isMissingNode() && wanted.asText().equals(actual.asText());
    }

    private static void changeTags(ObjectNode spec, JsonNode request, ObjectNode patch, List<SpecField> fields) {
        JsonNode present = spec.has(TAGS) ? spec.get(TAGS) : renamed(request.path("PresentTags"));
        Map<String, JsonNode> tags = new LinkedHashMap<>();
        present.forEach(tag -> tags.put(keyOf(tag), tag));
        for (JsonNode tag : renamed(request.path("Tags"))) {
            JsonNode before = tags.put(keyOf(tag), tag);
            if (before == null
                    || !before.path(VALUE).asText().equals(tag.path(VALUE).asText())) {
                fields.add(SpecField.ofElement(TAGS, keyOf(tag)));
            }
        }
        for (JsonNode key : request.path("TagKeys")) {
            if (tags.remove(key.asText()) != null) {
                fields.add(SpecField.ofElement(TAGS, key.asText()));
            }
        }
        if (fields.stream().anyMatch(field -> field.steps().get(0).equals(TAGS))) {
            ArrayNode all = patch.putArray(TAGS);
            tags.values().forEach(all::add);
        }
    }

    private static JsonNode renamed(JsonNode tags) {
        return CreateTableShape.rename(tags, CreateTableShape::fieldOf);
    }

    private static String keyOf(JsonNode tag) {
        return tag.path("key").asText();
    }

    /** The capacity field that a billing mode does not use; null if the mode does not change. */
    private static String unusedIn(JsonNode billingMode) {
        return switch (billingMode.asText()) {
            case "PAY_PER_REQUEST" -> "provisionedThroughput";
            case "PROVISIONED" -> "onDemandThroughput";
            default -> null;
        };
    }

    /** Translates an SDK's change of Contributor Insights into the patch of a spec, or into the spec's indexes. */
    private static void applyInsights(
            JsonNode request, JsonNode spec, ObjectNode patch, SpecIndexes indexes, List<SpecField> fields) {
        for (JsonNode setting : request.path(SpecInsights.MEMBER)) {
            if (setting.has(SpecInsights.INDEX_NAME)) {
                String name = setting.get(SpecInsights.INDEX_NAME).asText();
                ObjectNode index = indexes.global(name);
                setInsights(setting, index, index)
                        .forEach(field -> fields.add(SpecField.ofElement(IndexList.GLOBAL.field(), name)
                                .with(field)));
            } else {
                setInsights(setting, spec, patch).forEach(field -> fields.add(SpecField.of(field)));
            }
        }
    }

    /** Returns the fields that change. ENABLE and ENABLED are the same value, as are DISABLE and DISABLED. */
    private static List<String> setInsights(JsonNode setting, JsonNode present, ObjectNode changed) {
        List<String> fields = new ArrayList<>();
        if (!present.has(SpecInsights.FIELD)
                || ContributorInsights.valueOf(present.get(SpecInsights.FIELD).asText())
                                .isOn()
                        != SpecInsights.enables(setting)) {
            changed.put(
                    SpecInsights.FIELD,
                    (SpecInsights.enables(setting) ? ContributorInsights.ENABLED : ContributorInsights.DISABLED)
                            .name());
            fields.add(SpecInsights.FIELD);
        }
        if (setting.has(SpecInsights.MODE)
                && !isSame(setting.get(SpecInsights.MODE), present.path(SpecInsights.MODE_FIELD))) {
            changed.set(SpecInsights.MODE_FIELD, setting.get(SpecInsights.MODE));
            fields.add(SpecInsights.MODE_FIELD);
        }
        return fields;
    }
}
