package dev.tepui.cli.serve;

import static dev.tepui.cli.serve.AwsDefinitions.ON_DEMAND;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Converts a table of a CloudFormation or SAM template to the members of a CreateTable request. Only {@link #ignore}
 * discards a property, and it names the property in a notice.
 *
 * @param source the file and the resource, for messages
 */
record TemplateTable(String source, TemplateDefaults defaults, Consumer<String> notices) {
    private static final String INDEXES = "GlobalSecondaryIndexes";
    private static final String ENCRYPTION = "SSESpecification";
    private static final String INSIGHTS = "ContributorInsightsSpecification";
    private static final String UNSUPPORTED = "the server supports no such property";
    private static final String NO_POLICIES = "the server enforces no policy";
    private static final String ALWAYS_ON_DEMAND = "the server makes every global table on-demand";

    /** Converts a resource whose type is one of {@link AwsDefinitions#TYPES}. */
    ObjectNode request(String logicalId, JsonNode resource) {
        requireResolved(source, "Properties", resource.path("Properties"));
        ObjectNode table = defaults.evaluate(resource.path("Properties")) instanceof ObjectNode properties
                ? properties.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        name(table, logicalId);
        String type = resource.path("Type").asText();
        if (type.equals(AwsDefinitions.SIMPLE_TABLE)) {
            expandSimpleTable(table);
        } else if (type.equals(AwsDefinitions.GLOBAL_TABLE)) {
            expandGlobalTable(table);
        }
        table.putIfAbsent("BillingMode", table.textNode("PROVISIONED"));
        parseQuotedValues(table);
        ignore(table, "", "ResourcePolicy", NO_POLICIES);
        convertStream(table);
        convertEncryption(table);
        boolean isOnDemand = table.get("BillingMode").asText().equals(ON_DEMAND);
        convertSettings(table, "", isOnDemand);
        objectsIn(table.path(INDEXES)).forEach(index -> convertSettings(index, pathOf(index), isOnDemand));
        AwsDefinitions.unknownMembers(table, INSIGHTS).forEach(name -> ignore(table, "", name, UNSUPPORTED));
        AwsDefinitions.NEEDED.forEach(name -> requireLiteral(source, name, table.path(name)));
        convertInsights(table, "");
        objectsIn(table.path(INDEXES)).forEach(index -> convertInsights(index, pathOf(index)));
        return table;
    }

    private void name(ObjectNode table, String logicalId) {
        requireResolved(source, "TableName", table.path("TableName"));
        if (functionIn(table.path("TableName")).isPresent()) {
            notices.accept(source + ": TableName is computed, so the table is named " + logicalId + ".");
            table.remove("TableName");
        }
        table.putIfAbsent("TableName", table.textNode(logicalId));
    }

    private void expandSimpleTable(ObjectNode table) {
        if (defaults.globalsOfSimpleTables() instanceof ObjectNode globals) {
            table.setAll(overlay(globals.deepCopy(), table));
        }
        JsonNode key = table.path("PrimaryKey");
        table.remove("PrimaryKey");
        requireLiteral(source, "PrimaryKey", key);
        ignoreOthers(key, "PrimaryKey.", "Name", "Type");
        String name = key.path("Name").asText("id");
        String type = key.path("Type").asText("String");
        table.putArray("AttributeDefinitions")
                .addObject()
                .put("AttributeName", name)
                .put(
                        "AttributeType",
                        Map.of("String", "S", "Number", "N", "Binary", "B").getOrDefault(type, type));
        table.putArray("KeySchema").addObject().put("AttributeName", name).put("KeyType", "HASH");
        table.putIfAbsent(
                "BillingMode", table.textNode(table.has("ProvisionedThroughput") ? "PROVISIONED" : ON_DEMAND));
        if (table.get("Tags") instanceof ObjectNode tags && functionIn(tags).isEmpty()) {
            ArrayNode list = table.putArray("Tags");
            tags.forEachEntry((tag, value) -> list.addObject().put("Key", tag).set("Value", value));
        }
    }

    /** Moves the settings of the local replica to the table and its indexes. */
    private void expandGlobalTable(ObjectNode table) {
        if (!table.path("BillingMode").asText().equals(ON_DEMAND)) {
            notices.accept(source + ": BillingMode is " + ON_DEMAND + ", because " + ALWAYS_ON_DEMAND + ".");
            table.put("BillingMode", ON_DEMAND);
        }
        if (table.path("Replicas").isObject()) {
            ignore(table, "", "Replicas", "the server cannot evaluate it");
        }
        List<ObjectNode> replicas = objectsIn(table.path("Replicas"));
        if (replicas.isEmpty()) {
            return;
        }
        table.remove("Replicas");
        ObjectNode local = localReplica(replicas);
        local.remove("Region");
        if (!local.path(INDEXES).isArray()) {
            ignore(local, "Replicas.", INDEXES, "the server cannot evaluate it");
        }
        for (ObjectNode settings : objectsIn(local.path(INDEXES))) {
            objectsIn(table.path(INDEXES)).stream()
                    .filter(index -> index.path("IndexName").equals(settings.path("IndexName")))
                    .findFirst()
                    .ifPresentOrElse(
                            index -> overlay(index, settings),
                            () -> notices.accept(source + ": Replicas." + INDEXES + "[" + nameOf(settings, "IndexName")
                                    + "]: ignored, because the table has no such index."));
        }
        overlay(table, local.without(INDEXES));
    }

    private ObjectNode localReplica(List<ObjectNode> replicas) {
        Optional<ObjectNode> inRegion = replicas.stream()
                .filter(replica -> replica.path("Region").asText().equals(defaults.region()))
                .findFirst();
        ObjectNode local = inRegion.orElse(replicas.getFirst());
        if (inRegion.isEmpty() && replicas.size() > 1) {
            notices.accept(source + ": Replicas has no replica in " + defaults.region() + ", so the settings of "
                    + nameOf(local, "Region") + " apply. Select another replica with --region.");
        }
        replicas.stream()
                .filter(replica -> !replica.equals(local))
                .forEach(replica -> notices.accept(source + ": Replicas[" + nameOf(replica, "Region")
                        + "]: ignored, because the server has only one region."));
        return local;
    }

    private void convertStream(ObjectNode table) {
        if (table.get("StreamSpecification") instanceof ObjectNode stream) {
            ignore(stream, "StreamSpecification.", "ResourcePolicy", NO_POLICIES);
            ignore(stream, "StreamSpecification.", "Tags", UNSUPPORTED);
            requireLiteral(source, "StreamSpecification", stream);
            ignoreOthers(stream, "StreamSpecification.", "StreamViewType");
            stream.put("StreamEnabled", true);
        }
    }

    /** A table is encrypted even if its key is computed. */
    private void convertEncryption(ObjectNode table) {
        if (table.get(ENCRYPTION) instanceof ObjectNode encryption) {
            ignoreIfComputed(encryption, ENCRYPTION + ".", "KMSMasterKeyId");
            if (encryption.has("SSEEnabled")) {
                encryption.set("Enabled", encryption.remove("SSEEnabled"));
            }
        }
    }

    /** Converts the settings that a table and a global secondary index have in common. */
    private void convertSettings(ObjectNode holder, String path, boolean isOnDemand) {
        for (String kind : List.of("Read", "Write")) {
            ignore(holder, path, kind + "ProvisionedThroughputSettings", ALWAYS_ON_DEMAND);
            if (holder.get(kind + "OnDemandThroughputSettings") instanceof ObjectNode maximum) {
                holder.remove(kind + "OnDemandThroughputSettings");
                overlay(holder, holder.objectNode().set("OnDemandThroughput", maximum));
            }
        }
        if (isOnDemand) {
            ignore(holder, path, "ProvisionedThroughput", "BillingMode is " + ON_DEMAND);
        }
        AwsDefinitions.OPTIONAL.forEach(name -> ignoreIfComputed(holder, path, name));
        ignoreIfComputed(holder, path, INSIGHTS);
    }

    private void convertInsights(ObjectNode holder, String path) {
        if (holder.get(INSIGHTS) instanceof ObjectNode insights) {
            if (!insights.path("Enabled").isBoolean()) {
                throw new RejectedException(source, path + INSIGHTS + ".Enabled must be true or false");
            }
            ignoreOthers(insights, path + INSIGHTS + ".", "Enabled", "Mode");
            holder.remove(INSIGHTS);
            holder.put("ContributorInsights", insights.get("Enabled").booleanValue() ? "ENABLED" : "DISABLED");
            holder.set("ContributorInsightsMode", insights.get("Mode"));
        }
    }

    private void ignoreIfComputed(ObjectNode holder, String path, String name) {
        functionIn(holder.path(name)).ifPresent(function -> ignore(holder, path, name, "it uses " + function));
    }

    private void ignoreOthers(JsonNode value, String path, String... known) {
        if (value instanceof ObjectNode holder) {
            holder.deepCopy()
                    .remove(List.of(known))
                    .forEachEntry((name, other) -> ignore(holder, path, name, UNSUPPORTED));
        }
    }

    private void ignore(ObjectNode holder, String path, String name, String reason) {
        if (holder.remove(name) != null) {
            notices.accept(source + ": " + path + name + ": ignored, because " + reason + ".");
        }
    }

    /** Adds the members of one object to another, and merges the members that are objects in both. */
    private static ObjectNode overlay(ObjectNode target, ObjectNode more) {
        more.forEachEntry((name, value) -> {
            if (target.get(name) instanceof ObjectNode present && value instanceof ObjectNode members) {
                present.setAll(members);
            } else {
                target.set(name, value);
            }
        });
        return target;
    }

    private static List<ObjectNode> objectsIn(JsonNode list) {
        return list.valueStream()
                .filter(element -> list.isArray() && element.isObject())
                .map(ObjectNode.class::cast)
                .toList();
    }

    private static String pathOf(ObjectNode index) {
        return INDEXES + "[" + nameOf(index, "IndexName") + "].";
    }

    private static String nameOf(ObjectNode element, String member) {
        return element.path(member).isValueNode() ? element.get(member).asText() : "computed";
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

    /** CloudFormation accepts numbers and booleans in quotes, the booleans of YAML 1.1, and tags without quotes. */
    private static void parseQuotedValues(JsonNode value) {
        if (value instanceof ObjectNode members) {
            for (Map.Entry<String, JsonNode> member : List.copyOf(members.properties())) {
                String name = member.getKey();
                String text = member.getValue().asText();
                if (name.matches(".*(Units|Days|PerSecond|Dimensions)") && text.matches("-?\\d{1,18}")) {
                    members.put(name, Long.parseLong(text));
                } else if (name.endsWith("Enabled") && text.matches("(?i)true|yes|on|false|no|off")) {
                    members.put(name, text.matches("(?i)true|yes|on"));
                } else if (name.matches("Value|TableName") && member.getValue().isValueNode()) {
                    members.put(name, text);
                }
            }
        }
        value.forEach(TemplateTable::parseQuotedValues);
    }
}
