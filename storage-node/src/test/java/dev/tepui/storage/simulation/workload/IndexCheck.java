package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.storage.simulation.cluster.Client;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the indexes of a table with what its items imply. Vectors are the attribute {@code e}. */
record IndexCheck(Tables tables, Client client, String table) {
    /** Returns false if an index is not active, or differs. It may then still catch up. */
    boolean holds() {
        JsonNode description = tables.describeCurrent(table);
        if (description.isMissingNode()
                || !description.findValuesAsText("IndexStatus").stream().allMatch("ACTIVE"::equals)) {
            return false;
        }
        if (description.findValue("IndexName") == null) {
            return true;
        }
        SortedMap<String, JsonNode> items = tables.scan(table);
        return Stream.of("GlobalSecondaryIndexes", "LocalSecondaryIndexes")
                        .flatMap(kind -> description.path(kind).valueStream())
                        .allMatch(index -> hasEntries(index, items))
                && description.path("VectorIndexes").valueStream().allMatch(index -> findsVectors(index, items));
    }

    private boolean hasEntries(JsonNode index, SortedMap<String, JsonNode> items) {
        List<String> keys = index.get("KeySchema").findValuesAsText("AttributeName");
        List<String> kept = Stream.concat(keys.stream(), Stream.of("pk", "sk")).toList();
        boolean isComplete = index.at("/Projection/ProjectionType").asText().equals("ALL");
        SortedMap<String, JsonNode> expected = new TreeMap<>(items);
        expected.values().removeIf(item -> !keys.stream().allMatch(item::has));
        expected.replaceAll(
                (key, item) -> isComplete ? item : item.<ObjectNode>deepCopy().retain(kept));
        return tables.scan(table, "'IndexName': " + index.get("IndexName")).equals(expected);
    }

    /** The distance of a vector from the origin is its first number. */
    private boolean findsVectors(JsonNode index, SortedMap<String, JsonNode> items) {
        Map<String, Integer> expected = new TreeMap<>();
        items.forEach((key, item) -> expected.put(key, item.at("/e/L/0/N").asInt()));
        expected.values().removeIf(distance -> distance == 0);
        Map<String, Integer> found = new TreeMap<>();
        client.persistently(
                        "SearchVectors",
                        "{'TableName': '%s', 'IndexName': %s, 'SearchVector': [{'N': '0'}, {'N': '0'}], 'TopK': 100}",
                        table,
                        index.get("IndexName"))
                .expecting()
                .body()
                .path("SearchResults")
                .forEach(result -> found.merge(
                        result.at("/Item/pk/S").asText(), result.get("Score").asInt(), Integer::sum));
        return found.equals(expected);
    }
}
