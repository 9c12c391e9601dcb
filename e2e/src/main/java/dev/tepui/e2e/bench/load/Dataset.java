package dev.tepui.e2e.bench.load;

import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A benchmark table and the items that it is loaded with.
 *
 * @param table the table name
 * @param itemsPerPartition the number of items per partition key; the table has a sort key if it is greater than one
 * @param items the total number of items: a power of ten, at least 1,000
 * @param payload the only non-key attribute, which pads an item to its size
 */
public record Dataset(String table, int itemsPerPartition, long items, String payload) {
    /** The number of items per request of {@link #load()}: the limit of BatchWriteItem. */
    public static final int BATCH = 25;

    /** The number of items that one Query returns. */
    private static final int ORDERS_PER_CUSTOMER = 100;

    /** A prime stride, so that requests visit each item once per round when the item count is a power of ten. */
    private static final long JUMP = 7_919;

    /** Pads a number to seven digits. */
    private static final long SEVEN_DIGITS = 10_000_000;

    /** Items of about 1 KiB with a partition key. */
    public static Dataset customers(long items) {
        return new Dataset("customers", 1, items, "x".repeat(1_000));
    }

    /** Items of 200 bytes (names of attributes included), a hundred with the same partition key. */
    public static Dataset orders(long items) {
        return new Dataset("orders", ORDERS_PER_CUSTOMER, items, "x".repeat(165));
    }

    /** Returns the same dataset with another table name. */
    public Dataset named(String other) {
        return new Dataset(other, itemsPerPartition, items, payload);
    }

    private boolean hasSortKey() {
        return itemsPerPartition > 1;
    }

    /** The key attributes of the n-th item, as members of a JSON object. */
    public String key(long n) {
        String partition = partition(n / itemsPerPartition);
        return hasSortKey() ? partition + ",\"sk\":{\"S\":\"order-" + digits(n % itemsPerPartition) + "\"}" : partition;
    }

    private static String partition(long number) {
        return "\"pk\":{\"S\":\"customer-" + digits(number) + "\"}";
    }

    private static String digits(long number) {
        return Long.toString(SEVEN_DIGITS + number).substring(1);
    }

    /** Returns the key of the item that the n-th request accesses. */
    public String keyOfRequest(long n) {
        return key(Math.floorMod(n * JUMP, items));
    }

    /** Returns the partition key that the n-th request accesses. */
    public String partitionOfRequest(long n) {
        return "customer-" + digits(Math.floorMod(n * JUMP, items / itemsPerPartition));
    }

    /** Returns the whole item for a key from {@link #keyOfRequest}. */
    public String item(String key) {
        return "{" + key + ",\"payload\":{\"S\":\"" + payload + "\"}}";
    }

    public Workload createTable() {
        String attributes = attribute("pk") + (hasSortKey() ? "," + attribute("sk") : "");
        String schema = schema("pk", "HASH") + (hasSortKey() ? "," + schema("sk", "RANGE") : "");
        return Workload.forOperation(
                "CreateTable",
                n -> "{\"TableName\":\"" + table + "\",\"AttributeDefinitions\":[" + attributes + "],\"KeySchema\":["
                        + schema + "],\"BillingMode\":\"PAY_PER_REQUEST\"}");
    }

    private static String attribute(String name) {
        return "{\"AttributeName\":\"" + name + "\",\"AttributeType\":\"S\"}";
    }

    private static String schema(String name, String type) {
        return "{\"AttributeName\":\"" + name + "\",\"KeyType\":\"" + type + "\"}";
    }

    public Workload describeTable() {
        return Workload.forOperation("DescribeTable", n -> "{\"TableName\":\"" + table + "\"}");
    }

    /** The n-th request writes the n-th batch of items. */
    public Workload load() {
        return Workload.forOperation(
                "BatchWriteItem",
                n -> "{\"RequestItems\":{\"" + table + "\":["
                        + LongStream.range(n * BATCH, (n + 1) * BATCH)
                                .mapToObj(i -> "{\"PutRequest\":{\"Item\":" + item(key(i)) + "}}")
                                .collect(Collectors.joining(","))
                        + "]}}");
    }
}
