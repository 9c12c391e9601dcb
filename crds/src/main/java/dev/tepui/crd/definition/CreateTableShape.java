package dev.tepui.crd.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps between the member names of a CreateTable request (PascalCase) and the field names of a Table's spec
 * (camelCase). The exceptions are abbreviations, and settings of separate API calls, which ACK names differently.
 */
public final class CreateTableShape {
    /** The spec fields that are single values and depend on no other setting. */
    private static final List<String> SIMPLE_FIELDS = List.of("tableClass", "deletionProtectionEnabled");

    /**
     * The spec fields that belong to CreateTable, UpdateTimeToLive and UpdateContinuousBackups, plus the replicas in
     * other regions. The remaining fields belong to other calls or are specific to Tepui.
     */
    public static final List<String> FIELDS = withSimpleFields(
            "tableName",
            "attributeDefinitions",
            "keySchema",
            "localSecondaryIndexes",
            "globalSecondaryIndexes",
            "vectorIndexes",
            "billingMode",
            "provisionedThroughput",
            "onDemandThroughput",
            "warmThroughput",
            "streamSpecification",
            "timeToLive",
            "continuousBackups",
            "sseSpecification",
            "tags",
            "resourcePolicy",
            "tableReplicas");

    private static final Map<String, String> EXCEPTIONS = Map.of(
            "sseSpecification", "SSESpecification",
            "sseType", "SSEType",
            "kmsMasterKeyID", "KMSMasterKeyId",
            "timeToLive", "TimeToLiveSpecification",
            "continuousBackups", "PointInTimeRecoverySpecification",
            "tableReplicas", "Replicas");
    private static final Map<String, String> REVERSE_EXCEPTIONS = EXCEPTIONS.entrySet().stream()
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getValue, Map.Entry::getKey));
    /** A reference between resources, which is not part of the DynamoDB API. */
    private static final Set<String> RESOURCE_ONLY_FIELDS = Set.of("kmsMasterKeyRef");

    private CreateTableShape() {}

    /** Returns these fields, followed by those that are single values and depend on no other setting. */
    public static List<String> withSimpleFields(String... fields) {
        return Stream.concat(Stream.of(fields), SIMPLE_FIELDS.stream()).toList();
    }

    /** Like {@link #withSimpleFields}, for the members of a request. */
    public static List<String> withSimpleMembers(String... members) {
        return Stream.concat(Stream.of(members), SIMPLE_FIELDS.stream().map(CreateTableShape::memberOf))
                .toList();
    }

    public static String memberOf(String field) {
        return EXCEPTIONS.getOrDefault(field, Character.toUpperCase(field.charAt(0)) + field.substring(1));
    }

    public static String fieldOf(String member) {
        return REVERSE_EXCEPTIONS.getOrDefault(member, Character.toLowerCase(member.charAt(0)) + member.substring(1));
    }

    /** Returns a copy of the value with all field names mapped. Null fields are omitted. */
    public static JsonNode rename(JsonNode value, UnaryOperator<String> naming) {
        if (value.isObject()) {
            ObjectNode renamed = JsonNodeFactory.instance.objectNode();
            value.properties().stream()
                    .filter(entry -> !entry.getValue().isNull() && !RESOURCE_ONLY_FIELDS.contains(entry.getKey()))
                    .forEach(entry -> renamed.set(naming.apply(entry.getKey()), rename(entry.getValue(), naming)));
            return renamed;
        }
        if (value.isArray()) {
            ArrayNode renamed = JsonNodeFactory.instance.arrayNode();
            value.forEach(element -> renamed.add(rename(element, naming)));
            return renamed;
        }
        return value;
    }
}
