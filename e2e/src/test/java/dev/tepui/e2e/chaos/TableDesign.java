package dev.tepui.e2e.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The features of a table. Its keys are {@code pk} and {@code sk}, all secondary indexes have the key {@code i}, the
 * vector is {@code e}, and the expiry time is {@code t}.
 *
 * @param projection the projection type of all indexes
 * @param streamView the stream's view type, or null for no stream
 */
record TableDesign(
        int localIndexes,
        int globalIndexes,
        int vectorIndexes,
        int dimensions,
        String projection,
        String streamView,
        boolean timeToLive,
        boolean pointInTimeRecovery) {

    static TableDesign choose(Choices choices) {
        int vectorIndexes = choices.oneIn(4) ? choices.upTo(5) : 0;
        return new TableDesign(
                choices.oneIn(4) ? choices.upTo(5) : 0,
                choices.oneIn(3) ? choices.upTo(20) : 0,
                vectorIndexes,
                vectorIndexes == 0 ? 0 : choices.upTo(4096),
                choices.oneOf("ALL", "ALL", "KEYS_ONLY"),
                choices.oneOf(null, "KEYS_ONLY", "NEW_IMAGE", "NEW_AND_OLD_IMAGES", "NEW_AND_OLD_IMAGES"),
                choices.oneIn(3),
                choices.oneIn(4));
    }

    /** How many copies of an item the table and its indexes store. */
    int copies() {
        return projection.equals("ALL") ? 1 + localIndexes + globalIndexes + vectorIndexes : 1;
    }

    /** The bytes that an item has left beside the largest keys and its vector. Local index entries count too. */
    int payloadMaxBytes() {
        int keysBytes = 4500;
        int itemBytes = projection.equals("ALL") ? 409_600 / (1 + localIndexes) : 409_600 - localIndexes * keysBytes;
        return itemBytes - keysBytes - 3 * dimensions;
    }

    /** The parameters of CreateTable. */
    Map<String, Object> definition(String name) {
        Map<String, Object> table = new HashMap<>();
        table.put("TableName", name);
        table.put("BillingMode", "PAY_PER_REQUEST");
        table.put("KeySchema", keySchema("pk", "sk"));
        table.put(
                "AttributeDefinitions",
                Stream.of("pk", "sk", "i")
                        .limit(localIndexes + globalIndexes > 0 ? 3 : 2)
                        .map(key -> Map.of("AttributeName", key, "AttributeType", "S"))
                        .toList());
        addIndexes(table, "LocalSecondaryIndexes", localIndexes, Map.of("KeySchema", keySchema("pk", "i")));
        addIndexes(table, "GlobalSecondaryIndexes", globalIndexes, Map.of("KeySchema", keySchema("i", "sk")));
        Map<String, Object> vector = Map.of(
                "VectorAttribute",
                Map.of("AttributeName", "e"),
                "Dimensions",
                dimensions,
                "DistanceFunction",
                "COSINE");
        addIndexes(table, "VectorIndexes", vectorIndexes, vector);
        if (streamView != null) {
            table.put("StreamSpecification", Map.of("StreamEnabled", true, "StreamViewType", streamView));
        }
        return table;
    }

    /** This design without the features that ImportTable does not accept. */
    TableDesign forImport() {
        return new TableDesign(0, globalIndexes, 0, 0, projection, null, false, false);
    }

    private void addIndexes(Map<String, Object> table, String kind, int count, Map<String, Object> settings) {
        List<Object> indexes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Map<String, Object> index = new HashMap<>(settings);
            index.put("IndexName", kind + i);
            index.put("Projection", Map.of("ProjectionType", projection));
            indexes.add(index);
        }
        if (count > 0) {
            table.put(kind, indexes);
        }
    }

    private static List<Object> keySchema(String partition, String sort) {
        return List.of(
                Map.of("AttributeName", partition, "KeyType", "HASH"),
                Map.of("AttributeName", sort, "KeyType", "RANGE"));
    }
}
