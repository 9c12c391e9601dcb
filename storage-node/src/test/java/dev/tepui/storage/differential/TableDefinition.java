package dev.tepui.storage.differential;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A table as its CreateTable request defines it. */
record TableDefinition(Map<String, Object> request) {
    static final String LOCAL_INDEXES = "LocalSecondaryIndexes";
    static final String GLOBAL_INDEXES = "GlobalSecondaryIndexes";

    /**
     * A secondary index.
     *
     * @param kind {@link #LOCAL_INDEXES} or {@link #GLOBAL_INDEXES}
     * @param projected the attributes that it holds, or null if it holds all
     */
    record Index(String name, String kind, List<String> partitionKey, List<String> sortKey, List<String> projected) {
        List<String> key() {
            return Stream.concat(partitionKey.stream(), sortKey.stream()).toList();
        }

        /** The entry for an item, or null if the item is null or lacks a key attribute of the index. */
        Map<String, Object> entry(Map<String, Object> item) {
            if (item == null || !item.keySet().containsAll(key())) {
                return null;
            }
            return projected == null ? item : only(projected, item);
        }
    }

    static TableDefinition of(String createTable) {
        return new TableDefinition(Json.object(Json.parse(createTable)));
    }

    String name() {
        return (String) request.get("TableName");
    }

    List<String> key() {
        return key(request, "HASH|RANGE");
    }

    /** The key of the item that a single-item request reads or writes. */
    Map<String, Object> keyOf(Map<String, Object> parameters) {
        return parameters.containsKey("Key")
                ? Json.object(parameters.get("Key"))
                : only(key(), Json.object(parameters.get("Item")));
    }

    List<Index> indexes() {
        return Stream.of(LOCAL_INDEXES, GLOBAL_INDEXES)
                .flatMap(kind -> Json.objects(request.getOrDefault(kind, List.of())).stream()
                        .map(index -> index(kind, index)))
                .toList();
    }

    private Index index(String kind, Map<String, Object> index) {
        Map<String, Object> projection = Json.object(index.get("Projection"));
        List<?> included = (List<?>) projection.getOrDefault("NonKeyAttributes", List.of());
        List<String> projected = Stream.of(key(), key(index, "HASH|RANGE"), included)
                .flatMap(List::stream)
                .map(String.class::cast)
                .toList();
        return new Index(
                (String) index.get("IndexName"),
                kind,
                key(index, "HASH"),
                key(index, "RANGE"),
                projection.get("ProjectionType").equals("ALL") ? null : projected);
    }

    private static List<String> key(Map<String, Object> tableOrIndex, String keyTypes) {
        return Json.objects(tableOrIndex.get("KeySchema")).stream()
                .filter(element -> element.get("KeyType").toString().matches(keyTypes))
                .map(element -> (String) element.get("AttributeName"))
                .toList();
    }

    /** A copy of an item with only the named attributes. */
    static Map<String, Object> only(List<String> names, Map<String, Object> item) {
        Map<String, Object> copy = new TreeMap<>(item);
        copy.keySet().retainAll(names);
        return copy;
    }
}
