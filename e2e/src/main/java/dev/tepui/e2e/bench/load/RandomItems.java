package dev.tepui.e2e.bench.load;

import java.time.Instant;
import java.util.Base64;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A table with items of 1 KiB that do not compress, so that flushes, compactions and snapshots have their full size.
 * Each item has an index key, {@code owner}, and the same expiry time, {@code expires}.
 */
public record RandomItems(Dataset keys, Instant expires) {
    private static final int PAYLOAD_CHARACTERS = 950;
    private static final int SCAN_SEGMENTS = 100;
    private static final String TEXT = randomText();

    public RandomItems(String table, long items) {
        this(Dataset.customers(items).named(table), Instant.EPOCH);
    }

    private static String randomText() {
        byte[] bytes = new byte[3 << 20];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Text that does not compress. */
    public static String text(int characters) {
        return TEXT.substring(0, characters);
    }

    /** The number of requests of {@link #load} that write every item. */
    public long batches() {
        return keys.items() / Dataset.BATCH;
    }

    /** The n-th request writes the n-th batch of items, and starts again after the last. */
    public Workload load() {
        return Workload.forOperation(
                "BatchWriteItem",
                n -> "{\"RequestItems\":{\"" + keys.table() + "\":["
                        + LongStream.range(n * Dataset.BATCH, (n + 1) * Dataset.BATCH)
                                .mapToObj(i -> "{\"PutRequest\":{\"Item\":" + item(i % keys.items()) + "}}")
                                .collect(Collectors.joining(","))
                        + "]}}");
    }

    /** Reads full pages of 1 MB. */
    public Workload scan() {
        return request("Scan", n -> ",\"Segment\":" + n % SCAN_SEGMENTS + ",\"TotalSegments\":" + SCAN_SEGMENTS);
    }

    /** Tests a DescribeTable response. */
    public static Predicate<String> hasActiveIndex(String name) {
        return description -> description.contains(name) && !description.contains("ING\"");
    }

    /** Adds an index of whole items. */
    public Workload createIndex(String name) {
        return request(
                "UpdateTable",
                n -> ",\"AttributeDefinitions\":[{\"AttributeName\":\"owner\",\"AttributeType\":\"S\"}],"
                        + "\"GlobalSecondaryIndexUpdates\":[{\"Create\":{\"IndexName\":\"" + name
                        + "\",\"KeySchema\":[{\"AttributeName\":\"owner\",\"KeyType\":\"HASH\"}],"
                        + "\"Projection\":{\"ProjectionType\":\"ALL\"}}}]");
    }

    public Workload deleteIndex(String name) {
        return request(
                "UpdateTable", n -> ",\"GlobalSecondaryIndexUpdates\":[{\"Delete\":{\"IndexName\":\"" + name + "\"}}]");
    }

    /** Enables the time to live. */
    public Workload enableTimeToLive() {
        return request(
                "UpdateTimeToLive",
                n -> ",\"TimeToLiveSpecification\":{\"AttributeName\":\"expires\",\"Enabled\":true}");
    }

    private Workload request(String operation, LongFunction<String> members) {
        return Workload.forOperation(
                operation, n -> "{\"TableName\":\"" + keys.table() + "\"" + members.apply(n) + "}");
    }

    private String item(long number) {
        int offset = Math.floorMod(number * 1_000_003, TEXT.length() - PAYLOAD_CHARACTERS);
        return "{" + keys.key(number) + ",\"owner\":{\"S\":\"owner-" + number % 1_000 + "\"},\"expires\":{\"N\":\""
                + expires.getEpochSecond() + "\"},\"payload\":{\"S\":\""
                + TEXT.substring(offset, offset + PAYLOAD_CHARACTERS)
                + "\"}}";
    }
}
