package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A benchmark table whose items have vectors.
 *
 * @param name the table name
 * @param isIndexed whether the table has a vector index
 */
public record VectorTable(String name, boolean isIndexed, Embeddings embeddings) {
    private static final String INDEX = "nearest";

    private static final String DEFINITION = """
            {"IndexName": "%s", "VectorAttribute": {"AttributeName": "embedding"}, "Dimensions": %d,
             "DistanceFunction": "COSINE", "Projection": {"ProjectionType": "ALL"}}
            """.formatted(INDEX, Embeddings.DIMENSIONS);

    /** The size of a typical page of results. */
    private static final int NEAREST = 10;

    /** The number of searches used to measure recall. */
    private static final int PROBES = 30;

    /** Vectors from this number upward belong to no loaded item. */
    private static final long OTHERS = 1L << 40;

    private static final String PAYLOAD = "x".repeat(100);
    private static final Pattern ITEM_COUNT = Pattern.compile("\"ItemCount\":(\\d+)");

    public Workload create() {
        String index = ",\"VectorIndexes\":[" + DEFINITION + "]";
        return Workload.forOperation(
                "CreateTable",
                n -> "{\"TableName\":\"" + name + "\",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\","
                        + "\"AttributeType\":\"S\"}],\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                        + "\"BillingMode\":\"PAY_PER_REQUEST\"" + (isIndexed ? index : "") + "}");
    }

    public Workload addIndex() {
        return Workload.forOperation(
                "UpdateTable",
                n -> "{\"TableName\":\"" + name + "\",\"VectorIndexUpdates\":[{\"Create\":" + DEFINITION + "}]}");
    }

    public Workload describe() {
        return Workload.forOperation("DescribeTable", n -> "{\"TableName\":\"" + name + "\"}");
    }

    /** Whether a table description reports this item count for both the table and the index. */
    public static boolean counts(String description, long items) {
        return ITEM_COUNT.matcher(description).results().allMatch(count -> Long.parseLong(count.group(1)) == items);
    }

    /** The n-th request writes the n-th batch of items. */
    public Workload load() {
        return Workload.forOperation(
                "BatchWriteItem",
                n -> "{\"RequestItems\":{\"" + name + "\":["
                        + LongStream.range(n * Dataset.BATCH, (n + 1) * Dataset.BATCH)
                                .mapToObj(i -> "{\"PutRequest\":{\"Item\":" + item(i, i) + "}}")
                                .collect(Collectors.joining(","))
                        + "]}}");
    }

    /** Each request replaces the vector of one of the first {@code items} items. */
    public Workload change(long items) {
        return Workload.forOperation(
                Workload.PUT, n -> "{\"TableName\":\"" + name + "\",\"Item\":" + item(n % items, OTHERS + n) + "}");
    }

    /** Searches for the ten items nearest to a vector, with a different vector for each request. */
    public Workload search() {
        return new Workload(
                "SearchVectors",
                "SearchVectors",
                NEAREST,
                n -> "{\"TableName\":\"" + name + "\",\"IndexName\":\"" + INDEX + "\",\"TopK\":" + NEAREST
                        + ",\"SearchVector\":" + numbers(OTHERS + n) + "}");
    }

    /**
     * Returns the fraction of the true nearest neighbours that searches find in a table loaded with {@code items}
     * items.
     */
    public double recall(InetSocketAddress pool, long items) throws IOException {
        List<float[]> wanted = LongStream.range(0, PROBES)
                .mapToObj(n -> embeddings.vector(OTHERS + n))
                .toList();
        List<List<Integer>> nearest =
                Embeddings.nearest(wanted, IntStream.range(0, (int) items), embeddings::vector, NEAREST);
        long right = 0;
        for (int n = 0; n < PROBES; n++) {
            String response = SingleRequest.send(pool, search().request(n));
            right += nearest.get(n).stream()
                    .filter(item -> response.contains("\"item-" + item + "\""))
                    .count();
        }
        return (double) right / (PROBES * NEAREST);
    }

    private String item(long key, long vector) {
        return "{\"pk\":{\"S\":\"item-" + key + "\"},\"payload\":{\"S\":\"" + PAYLOAD + "\"},\"embedding\":{\"L\":"
                + numbers(vector) + "}}";
    }

    private String numbers(long vector) {
        StringBuilder text = new StringBuilder();
        for (float number : embeddings.vector(vector)) {
            text.append(text.isEmpty() ? "[{\"N\":\"" : ",{\"N\":\"")
                    .append(number)
                    .append("\"}");
        }
        return text.append(']').toString();
    }
}
