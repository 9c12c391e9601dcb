package dev.tepui.e2e.scenario;

import dev.tepui.e2e.client.DynamoDbClients;
import java.net.URI;

/** Manifests for the end-to-end tests, as a user would write them. */
final class Manifests {
    /** A Secret that lets the test clients authenticate to a pool with full permissions. */
    static String credentials(String pool) {
        return """
                apiVersion: v1
                kind: Secret
                metadata:
                  name: e2e-%1$s
                  labels: {tepui.dev/credentials: %1$s}
                stringData: {AWS_ACCESS_KEY_ID: %2$s, AWS_SECRET_ACCESS_KEY: %3$s}
                """.formatted(pool, DynamoDbClients.KEY_ID, DynamoDbClients.KEY_SECRET);
    }

    /** The default pool with three groups, so that transactions, indexes and streams span several. */
    static final String POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default}
            spec:
              replicationGroups: 3
              zones: [{name: a}, {name: b}, {name: c}]
              objectStore: {volumeClaim: {claimName: objects}, allowedLocations: ["*"]}
            """;

    /** The index by {@code digit} of {@link #tableWithStreamAndIndex}. */
    static final String BY_DIGIT = "by-digit";

    /** The vector index of {@link #withVectorIndex}. */
    static final String NEAR = "near";

    /** The Secret {@code keys}, for encryption at rest. */
    static final String ENCRYPTION_KEYS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: keys}
            stringData: {key-1: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}
            """;

    private Manifests() {}

    /** A table with the partition key {@code pk} (S). */
    static String table(String name) {
        return table(name, "pk");
    }

    /** A table with a partition key of that name (S). */
    static String table(String name, String key) {
        return manifest(
                name,
                "{attributeName: %s, attributeType: S}".formatted(key),
                "{attributeName: %s, keyType: HASH}".formatted(key));
    }

    /** A table with the partition key {@code pk} (S) and the sort key {@code sk} (N). */
    static String tableWithSortKey(String name) {
        return manifest(
                name,
                "{attributeName: pk, attributeType: S}, {attributeName: sk, attributeType: \"N\"}",
                "{attributeName: pk, keyType: HASH}, {attributeName: sk, keyType: RANGE}");
    }

    /** A table with the partition key {@code pk} (S) and a stream of new and old images. */
    static String tableWithStream(String name) {
        return table(name) + "  streamSpecification: {streamEnabled: true, streamViewType: NEW_AND_OLD_IMAGES}\n";
    }

    /** A table with the partition key {@code pk} (S), a stream, and the global index {@link #BY_DIGIT}. */
    static String tableWithStreamAndIndex(String name) {
        return tableWithIndexAlone(name)
                .replace("streamEnabled: false", "streamEnabled: true, streamViewType: NEW_AND_OLD_IMAGES");
    }

    /** Adds the vector index {@link #NEAR}, for the vectors of {@link Counters}, to a table manifest. */
    static String withVectorIndex(String table) {
        return table + """
                  vectorIndexes:
                  - indexName: near
                    vectorAttribute: {attributeName: emb}
                    dimensions: 2
                    distanceFunction: EUCLIDEAN
                    projection: {projectionType: ALL}
                """;
    }

    /** Changes a table manifest and its global indexes to provisioned throughput. */
    static String provisioned(String table) {
        String units = "provisionedThroughput: {readCapacityUnits: 100, writeCapacityUnits: 100}\n";
        return table.replace("billingMode: PAY_PER_REQUEST\n", "billingMode: PROVISIONED\n  " + units)
                .replaceAll("( +)- indexName: .*\n", "$0$1  " + units);
    }

    /** Like {@link #tableWithStreamAndIndex}, but with the stream disabled. */
    static String tableWithIndexAlone(String name) {
        return manifest(
                        name,
                        "{attributeName: pk, attributeType: S}, {attributeName: digit, attributeType: S}",
                        "{attributeName: pk, keyType: HASH}")
                + """
                  streamSpecification: {streamEnabled: false}
                  globalSecondaryIndexes:
                  - indexName: by-digit
                    keySchema: [{attributeName: digit, keyType: HASH}]
                    projection: {projectionType: ALL}
                """;
    }

    /** Like {@link #tableWithStream}, but with the stream disabled. */
    static String tableWithoutStream(String name) {
        return table(name) + "  streamSpecification: {streamEnabled: false}\n";
    }

    /** A table with the partition key {@code pk} (S) whose changes are sent to a URL. */
    static String tableWithSink(String name, URI url) {
        return table(name) + "  streamSinks: [{name: receiver, url: \"" + url + "\", timeoutSeconds: 2}]\n";
    }

    /** Like {@link #tableWithSink}, but with an empty list of sinks. */
    static String tableWithoutSinks(String name) {
        return table(name) + "  streamSinks: []\n";
    }

    /**
     * A table with the partition key {@code pk} (S) and the global index {@code by-state} on {@code state} and
     * {@code pk}.
     */
    static String tableWithGlobalIndex(String name) {
        return manifest(
                        name,
                        "{attributeName: pk, attributeType: S}, {attributeName: state, attributeType: S}",
                        "{attributeName: pk, keyType: HASH}")
                + """
                  globalSecondaryIndexes:
                  - indexName: by-state
                    keySchema: [{attributeName: state, keyType: HASH}, {attributeName: pk, keyType: RANGE}]
                    projection: {projectionType: INCLUDE, nonKeyAttributes: [total]}
                """;
    }

    /** A table with an empty list of global indexes, which removes the existing ones. */
    static String tableWithoutGlobalIndexes(String name) {
        return table(name) + "  globalSecondaryIndexes: []\n";
    }

    /** A table with the partition key {@code pk} (S), a stream, and items that expire by their {@code expires}. */
    static String tableWithExpiringItems(String name) {
        return tableWithStream(name) + "  timeToLive: {attributeName: expires, enabled: true}\n";
    }

    private static String manifest(String name, String attributes, String keys) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: Table
                metadata:
                  name: %1$s
                spec:
                  tableName: %1$s
                  attributeDefinitions: [%2$s]
                  keySchema: [%3$s]
                  billingMode: PAY_PER_REQUEST
                """.formatted(name, attributes, keys);
    }
}
