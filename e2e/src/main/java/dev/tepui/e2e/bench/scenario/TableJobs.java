package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.system.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The jobs on whole tables, through the API of a pool. Each method returns when its job is complete. */
record TableJobs(Target pool) {

    static final Duration PATIENCE = Duration.ofHours(2);
    static final String KEY = """
            "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"},
              {"AttributeName": "sk", "AttributeType": "S"}], "BillingMode": "PAY_PER_REQUEST",
            "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}, {"AttributeName": "sk", "KeyType": "RANGE"}]""";
    private static final Pattern COUNT = Pattern.compile("\"Count\":(\\d+)");
    private static final Pattern LAST_KEY = Pattern.compile("\"LastEvaluatedKey\":(\\{.*?}})");

    /** Imports the folder that has the table's name. */
    void importTable(String bucket, String table, long items) throws IOException {
        String request = """
                {"S3BucketSource": {"S3Bucket": "%1$s", "S3KeyPrefix": "%2$s/"}, "InputFormat": "DYNAMODB_JSON",
                 "InputCompressionType": "GZIP",
                 "TableCreationParameters": {"TableName": "%2$s", %3$s}}""".formatted(bucket, table, KEY);
        send("ImportTable", request);
        SingleRequest.sendWhile(pool.address(), describe(table).request(0), "ResourceNotFoundException");
        awaitComplete(table, items, 0);
    }

    /** Adds the indexes one after another, as the API requires. */
    void addIndexes(String table, List<String> keys, long items) throws IOException {
        for (String key : keys) {
            send("UpdateTable", """
                    {"TableName": "%1$s", "AttributeDefinitions": [{"AttributeName": "%2$s", "AttributeType": "S"}],
                     "GlobalSecondaryIndexUpdates": [{"Create": {"IndexName": "%2$s",
                       "KeySchema": [{"AttributeName": "%2$s", "KeyType": "HASH"}],
                       "Projection": {"ProjectionType": "ALL"}}}]}""".formatted(table, key));
            awaitComplete(table, items, keys.indexOf(key) + 1);
        }
    }

    String backUp(String table) throws IOException {
        return BackupCosts.backUp(pool, Dataset.orders(0).named(table));
    }

    void restore(String backup, String table, long items, int indexes) throws IOException {
        send("RestoreTableFromBackup", """
                {"TargetTableName": "%s", "BackupArn": "%s"%s}""".formatted(
                        table, backup, indexes == 0 ? ", \"GlobalSecondaryIndexOverride\": []" : ""));
        awaitComplete(table, items, indexes);
    }

    void delete(String table) throws IOException {
        send("DeleteTable", "{\"TableName\": \"" + table + "\"}");
    }

    void addRegion(String table, String region) throws IOException {
        send("UpdateTable", """
                {"TableName": "%s", "ReplicaUpdates": [{"Create": {"RegionName": "%s"}}]}""".formatted(table, region));
        SingleRequest.awaitResponse(
                pool.address(),
                describe(table),
                response -> response.contains("\"ReplicaStatus\":\"ACTIVE\""),
                PATIENCE);
    }

    /** Reads all pages, and checks the number of results. */
    void scan(String table, String members, long expected) throws IOException {
        long count = 0;
        try (SequentialConnection connection = new SequentialConnection(pool.address())) {
            for (String start = ""; start != null; ) {
                String page =
                        connection.send(request("Scan", "{\"TableName\": \"" + table + "\", " + members + start + "}"));
                count += COUNT.matcher(page)
                        .results()
                        .mapToLong(found -> Long.parseLong(found.group(1)))
                        .sum();
                Matcher last = LAST_KEY.matcher(page);
                start = last.find() ? ", \"ExclusiveStartKey\": " + last.group(1) : null;
            }
        }
        if (count != expected) {
            throw new IOException("a Scan of " + table + " has returned " + count + " items instead of " + expected);
        }
    }

    void enableTimeToLive(String table) throws IOException {
        send("UpdateTimeToLive", """
                {"TableName": "%s",
                 "TimeToLiveSpecification": {"AttributeName": "expires", "Enabled": true}}""".formatted(table));
    }

    /** Waits until the table and its indexes are active, and each has that many items. */
    void awaitComplete(String table, long items, int indexes) throws IOException {
        Pattern count = Pattern.compile("\"ItemCount\":" + items + "\\b");
        SingleRequest.awaitResponse(
                pool.address(),
                describe(table),
                response -> !response.contains("ING\"")
                        && count.matcher(response).results().count() == 1 + indexes,
                PATIENCE);
    }

    void create(String table) throws IOException {
        send("CreateTable", "{\"TableName\": \"" + table + "\", " + KEY + "}");
        awaitComplete(table, 0, 0);
    }

    /** Appends the items {@code from} to {@code to} to a queue, and deletes each ten items later. */
    void passThroughQueue(String table, int from, int to) throws IOException {
        try (SequentialConnection connection = new SequentialConnection(pool.address())) {
            for (int first = from; first < to; first += 10) {
                String writes = IntStream.range(first, first + 10)
                        .mapToObj(item -> "{\"PutRequest\": {\"Item\": %s}}, {\"DeleteRequest\": {\"Key\": %s}}"
                                .formatted(queued(item + 10), queued(item)))
                        .collect(Collectors.joining(","));
                connection.send(request("BatchWriteItem", "{\"RequestItems\": {\"" + table + "\": [" + writes + "]}}"));
            }
        }
    }

    private static String queued(int item) {
        return "{\"pk\": {\"S\": \"queue\"}, \"sk\": {\"S\": \"%09d\"}}".formatted(item);
    }

    void queryOldest(String table, int times) throws IOException {
        byte[] query = request("Query", """
                {"TableName": "%s", "Limit": 1, "KeyConditionExpression": "pk = :q",
                 "ExpressionAttributeValues": {":q": {"S": "queue"}}}""".formatted(table));
        try (SequentialConnection connection = new SequentialConnection(pool.address())) {
            for (int i = 0; i < times; i++) {
                connection.send(query);
            }
        }
    }

    private static Workload describe(String table) {
        return Dataset.orders(0).named(table).describeTable();
    }

    private void send(String operation, String body) throws IOException {
        SingleRequest.send(pool.address(), request(operation, body));
    }

    private static byte[] request(String operation, String body) {
        return Workload.forOperation(operation, n -> body).request(0);
    }
}
