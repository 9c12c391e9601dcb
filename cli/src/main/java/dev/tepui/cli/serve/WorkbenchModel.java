package dev.tepui.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Converts a table of a NoSQL Workbench model. Pure. */
final class WorkbenchModel {
    private WorkbenchModel() {}

    /** The members of a CreateTable request. The table is on-demand, so that its sample items are never throttled. */
    static ObjectNode request(JsonNode table) {
        Set<JsonNode> attributes = new LinkedHashSet<>();
        ObjectNode request = withKeySchema(table, attributes, "TableName").put("BillingMode", "PAY_PER_REQUEST");
        for (JsonNode index : table.path("GlobalSecondaryIndexes")) {
            request.withArrayProperty("GlobalSecondaryIndexes")
                    .add(withKeySchema(index, attributes, "IndexName", "Projection"));
        }
        request.putArray("AttributeDefinitions").addAll(attributes);
        return request;
    }

    private static ObjectNode withKeySchema(JsonNode tableOrIndex, Set<JsonNode> attributes, String... copied) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        Stream.of(copied).forEach(name -> result.set(name, tableOrIndex.get(name)));
        ArrayNode schema = result.putArray("KeySchema");
        for (String role : List.of("PartitionKey", "SortKey")) {
            JsonNode key = tableOrIndex.path("KeyAttributes").path(role);
            if (key.has("AttributeName")) {
                ObjectNode name = result.objectNode().set("AttributeName", key.get("AttributeName"));
                schema.add(name.deepCopy().put("KeyType", role.equals("SortKey") ? "RANGE" : "HASH"));
                attributes.add(name.set("AttributeType", key.get("AttributeType")));
            }
        }
        return result;
    }

    /** The sample items of the table and its facets, as DynamoDB JSON. */
    static List<String> items(JsonNode table) {
        return Stream.concat(Stream.of(table), table.path("TableFacets").valueStream())
                .flatMap(owner -> owner.path("TableData").valueStream())
                .map(JsonNode::toString)
                .toList();
    }
}
