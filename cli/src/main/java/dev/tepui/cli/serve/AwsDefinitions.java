package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Converts the table definitions of AWS's own tools to the members of a CreateTable request. Pure. */
final class AwsDefinitions {
    static final String SIMPLE_TABLE = "AWS::Serverless::SimpleTable";

    /** The resource types of CloudFormation and SAM that define a table. */
    static final Set<String> TYPES = Set.of("AWS::DynamoDB::Table", "AWS::DynamoDB::GlobalTable", SIMPLE_TABLE);

    /** Without these members, the table would behave differently. */
    private static final List<String> NEEDED = List.of(
            "TableName",
            "AttributeDefinitions",
            "KeySchema",
            "LocalSecondaryIndexes",
            "GlobalSecondaryIndexes",
            "VectorIndexes",
            "BillingMode",
            "ProvisionedThroughput",
            "StreamSpecification",
            "TimeToLiveSpecification");

    /** These members are omitted if a template computes them. */
    private static final List<String> OPTIONAL =
            CreateTableShape.withSimpleMembers("OnDemandThroughput", "PointInTimeRecoverySpecification", "Tags");

    /** Members of a description or a template that only report a state, or have no effect on this server. */
    private static final List<String> UNUSED = List.of(
            "IndexArn",
            "IndexStatus",
            "IndexSizeBytes",
            "ItemCount",
            "Backfilling",
            "LastIncreaseDateTime",
            "LastDecreaseDateTime",
            "NumberOfDecreasesToday",
            "WarmThroughput",
            "ResourcePolicy",
            "ContributorInsightsSpecification",
            "WriteProvisionedThroughputSettings",
            "WriteOnDemandThroughputSettings");

    /** The other properties of the resource types. Source: the references of CloudFormation and SAM. */
    private static final Set<String> OTHER_PROPERTIES = Set.of(
            "GlobalTableSourceArn",
            "GlobalTableWitnesses",
            "ImportSourceSpecification",
            "KinesisStreamSpecification",
            "MultiRegionConsistency",
            "PrimaryKey",
            "ReadOnDemandThroughputSettings",
            "ReadProvisionedThroughputSettings",
            "Replicas",
            "SSESpecification");

    private static final String ON_DEMAND = "PAY_PER_REQUEST";

    private AwsDefinitions() {}

    /** Converts the input of {@code create-table}, or the table in the output of {@code describe-table}. */
    static ObjectNode ofApi(ObjectNode table) {
        ObjectNode request = table.deepCopy();
        if (table.path("BillingModeSummary").has("BillingMode")) {
            request.set("BillingMode", table.at("/BillingModeSummary/BillingMode"));
        }
        request.retain(Stream.concat(NEEDED.stream(), OPTIONAL.stream()).toList());
        JsonNode sse = table.has("SSEDescription") ? table.get("SSEDescription") : table.path("SSESpecification");
        if (sse.path("Enabled").asBoolean() || sse.path("SSEEnabled").asBoolean() || sse.has("KMSMasterKeyArn")) {
            JsonNode key = sse.has("KMSMasterKeyArn") ? sse.get("KMSMasterKeyArn") : sse.path("KMSMasterKeyId");
            // The text of a computed key is null.
            request.putObject("SSESpecification").put("Enabled", true).put("KMSMasterKeyId", key.textValue());
        }
        request.putIfAbsent("BillingMode", request.textNode("PROVISIONED"));
        removeUnused(request, request.get("BillingMode").asText().equals(ON_DEMAND));
        return request;
    }

    /**
     * Converts a resource of a template, whose type is one of {@link #TYPES}.
     *
     * @param notices receives a message for each computed property that is ignored
     */
    static ObjectNode ofTemplate(
            String source, String logicalId, JsonNode resource, TemplateDefaults defaults, Consumer<String> notices) {
        ObjectNode properties = resource.get("Properties") instanceof ObjectNode given
                ? given.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        requireResolved(source, "Properties", properties);
        properties
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(name ->
                        Stream.of(NEEDED, OPTIONAL, UNUSED, OTHER_PROPERTIES).noneMatch(known -> known.contains(name)))
                .forEach(name -> notices.accept(source + ": " + name
                        + ": ignored, because a table has no such property. CloudFormation would" + " reject it."));
        requireResolved(source, "TableName", properties.path("TableName"));
        if (functionIn(properties.path("TableName")).isPresent()) {
            notices.accept(source + ": TableName is computed, so the table is named " + logicalId + ".");
            properties.remove("TableName");
        }
        properties.putIfAbsent("TableName", properties.textNode(logicalId));
        Stream.concat(NEEDED.stream(), Stream.of("PrimaryKey"))
                .filter(properties::has)
                .forEach(name -> properties.set(name, defaults.evaluate(properties.get(name))));
        properties.removeNulls();
        String type = resource.path("Type").asText();
        if (type.equals(SIMPLE_TABLE)) {
            expandSimpleTable(source, properties);
        } else if (type.endsWith("GlobalTable")) {
            // A provisioned global table has only autoscaling settings, which differ between regions.
            properties.put("BillingMode", ON_DEMAND);
        }
        ObjectNode request = ofApi(properties);
        NEEDED.forEach(name -> requireLiteral(source, name, request.path(name)));
        for (String name : OPTIONAL) {
            functionIn(request.path(name)).ifPresent(function -> {
                notices.accept(source + ": " + name + ": ignored, because it uses " + function + ".");
                request.remove(name);
            });
        }
        if (request.get("StreamSpecification") instanceof ObjectNode stream) {
            stream.put("StreamEnabled", true);
        }
        parseQuotedValues(request);
        return request;
    }

    private static void expandSimpleTable(String source, ObjectNode properties) {
        JsonNode key = properties.path("PrimaryKey");
        requireLiteral(source, "PrimaryKey", key);
        String name = key.path("Name").asText("id");
        String type = key.path("Type").asText("String");
        properties
                .putArray("AttributeDefinitions")
                .addObject()
                .put("AttributeName", name)
                .put(
                        "AttributeType",
                        Map.of("String", "S", "Number", "N", "Binary", "B").getOrDefault(type, type));
        properties.putArray("KeySchema").addObject().put("AttributeName", name).put("KeyType", "HASH");
        properties.put("BillingMode", properties.has("ProvisionedThroughput") ? "PROVISIONED" : ON_DEMAND);
        if (properties.get("Tags") instanceof ObjectNode tags) {
            var list = properties.putArray("Tags");
            tags.forEachEntry((tag, value) -> list.addObject().put("Key", tag).set("Value", value));
        }
    }

    /** Rejects a value that is a variable of the Serverless Framework. */
    static void requireResolved(String source, String name, JsonNode value) {
        if (value.has(ServerlessVariables.UNRESOLVED)) {
            requireLiteral(source, name, value);
        }
    }

    private static void requireLiteral(String source, String name, JsonNode value) {
        functionIn(value).ifPresent(function -> {
            throw new RejectedException(
                    source, name + " uses " + function + ", which the server cannot evaluate. Replace it with a value");
        });
    }

    private static Optional<String> functionIn(JsonNode value) {
        return value.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> name.equals("Ref") || name.startsWith("Fn::"))
                .map(name -> name.equals(ServerlessVariables.UNRESOLVED)
                        ? "the variable " + value.get(name).asText()
                        : "the intrinsic function " + name)
                .findFirst()
                .or(() -> value.valueStream()
                        .flatMap(element -> functionIn(element).stream())
                        .findFirst());
    }

    /** The description of an on-demand table has zero provisioned units. */
    private static void removeUnused(JsonNode value, boolean isOnDemand) {
        if (value instanceof ObjectNode members) {
            members.remove(UNUSED);
            if (isOnDemand) {
                members.remove("ProvisionedThroughput");
            }
        }
        value.forEach(element -> removeUnused(element, isOnDemand));
    }

    /** CloudFormation accepts numbers and booleans in quotes, the booleans of YAML 1.1, and tag values without them. */
    private static void parseQuotedValues(JsonNode value) {
        if (value instanceof ObjectNode members) {
            for (Map.Entry<String, JsonNode> member : List.copyOf(members.properties())) {
                String name = member.getKey();
                String text = member.getValue().asText();
                if (name.matches(".*(Units|Days)") && text.matches("\\d{1,18}")) {
                    members.put(name, Long.parseLong(text));
                } else if (name.endsWith("Enabled") && text.matches("(?i)true|yes|on|false|no|off")) {
                    members.put(name, text.matches("(?i)true|yes|on"));
                } else if (name.equals("Value")) {
                    members.put(name, text);
                }
            }
        }
        value.forEach(AwsDefinitions::parseQuotedValues);
    }
}
