package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The requests of one measurement, built as complete HTTP requests so that the client's overhead is negligible.
 *
 * @param name the name in the report
 * @param operation the DynamoDB operation
 * @param itemsRead the number of items in each response
 * @param refusal an error type that does not fail the measurement; null if there is none
 * @param signer the request signer; every request is signed, so that the client does the same work for all targets
 * @param body the function that builds the JSON of the n-th request
 */
public record Workload(
        String name, String operation, int itemsRead, String refusal, RequestSigner signer, LongFunction<String> body)
        implements Requests {
    public static final String ECHO = "echo 1 KiB";
    static final String ECHO_FRAMES = "echo";
    public static final String PUT = "PutItem";
    public static final String GET_EVENTUAL = "GetItem eventual";
    static final String GET_STRONG = "GetItem strong";
    public static final String UPDATE = "UpdateItem";
    static final String BATCH_GET = "BatchGetItem";
    static final String QUERY = "Query";
    static final String SCAN = "Scan";
    public static final String BATCH_WRITE = "BatchWriteItem of 25";
    public static final String TRANSACT = "TransactWriteItems of 3";

    static final int BATCH_GET_KEYS = 25;
    private static final int TRANSACTION_PUTS = 3;
    private static final int SCANNED = 25;

    /** Few enough that each segment has a full page of items in the smallest table. */
    private static final int SCAN_SEGMENTS = 4;

    /** A workload that reads no items and is named after its operation. */
    public static Workload forOperation(String operation, LongFunction<String> body) {
        return new Workload(operation, operation, 0, body);
    }

    public Workload(String name, String operation, int itemsRead, LongFunction<String> body) {
        this(name, operation, itemsRead, null, body);
    }

    public Workload(String name, String operation, int itemsRead, String rejection, LongFunction<String> body) {
        this(name, operation, itemsRead, rejection, RequestSigner.DEFAULT, body);
    }

    /** Returns this workload signed with another access key. */
    public Workload signedBy(RequestSigner key) {
        return new Workload(name, operation, itemsRead, refusal, key, body);
    }

    /** Returns this workload such that no error response fails the measurement. */
    public Workload countingErrors() {
        return new Workload(name, operation, itemsRead, "__type", signer, body);
    }

    @Override
    public boolean isExpectedError(String response) {
        return refusal != null && response.contains(refusal);
    }

    /** Overwrites an item with identical content. */
    public static Workload put(Dataset data) {
        return forOperation(PUT, n -> start(data) + ",\"Item\":" + data.item(data.keyOfRequest(n)) + "}");
    }

    /** The requests of {@link #put}, for an echo server. */
    public static Workload echo(Dataset data) {
        return new Workload(ECHO, PUT, 1, put(data).body());
    }

    public static Workload getEventual(Dataset data) {
        return new Workload(GET_EVENTUAL, "GetItem", 1, n -> start(data) + key(data, n) + "}");
    }

    public static Workload getStrong(Dataset data) {
        return new Workload(GET_STRONG, "GetItem", 1, n -> start(data) + key(data, n) + ",\"ConsistentRead\":true}");
    }

    /** Changes two attributes of an item, under a condition that holds. */
    public static Workload update(Dataset data) {
        return forOperation(
                UPDATE,
                n -> start(data) + key(data, n)
                        + ",\"UpdateExpression\":\"SET lastRequest = :request ADD requests :one\""
                        + ",\"ConditionExpression\":\"attribute_exists(pk) AND NOT begins_with(payload, :bad)\""
                        + ",\"ExpressionAttributeValues\":{\":request\":{\"N\":\"" + n
                        + "\"},\":one\":{\"N\":\"1\"},\":bad\":{\"S\":\"bad\"}}}");
    }

    /** Reads 25 items, nearly all from different partitions. */
    public static Workload batchGet(Dataset data) {
        return new Workload(
                BATCH_GET,
                BATCH_GET,
                BATCH_GET_KEYS,
                n -> "{\"RequestItems\":{\"" + data.table() + "\":{\"Keys\":["
                        + LongStream.range(n * BATCH_GET_KEYS, (n + 1) * BATCH_GET_KEYS)
                                .mapToObj(i -> "{" + data.keyOfRequest(i) + "}")
                                .collect(Collectors.joining(","))
                        + "]}}}");
    }

    /** All items of a partition, in one page. */
    public static Workload query(Dataset data) {
        return new Workload(
                QUERY,
                QUERY,
                data.itemsPerPartition(),
                n -> start(data) + ",\"KeyConditionExpression\":\"pk = :pk\",\"ExpressionAttributeValues\":{\":pk\":"
                        + "{\"S\":\"" + data.partitionOfRequest(n) + "\"}}}");
    }

    /** Reads a page of 25 items, from each of four scan segments in turn. */
    public static Workload scan(Dataset data) {
        return new Workload(
                SCAN,
                SCAN,
                SCANNED,
                n -> start(data) + ",\"Limit\":" + SCANNED + ",\"Segment\":" + n % SCAN_SEGMENTS + ",\"TotalSegments\":"
                        + SCAN_SEGMENTS + "}");
    }

    /** Overwrites 25 items in different partitions with identical content. */
    public static Workload batchWrite(Dataset data) {
        return new Workload(
                BATCH_WRITE,
                "BatchWriteItem",
                0,
                n -> "{\"RequestItems\":{\"" + data.table() + "\":["
                        + LongStream.range(n * Dataset.BATCH, (n + 1) * Dataset.BATCH)
                                .mapToObj(i -> "{\"PutRequest\":{\"Item\":" + data.item(data.keyOfRequest(i)) + "}}")
                                .collect(Collectors.joining(","))
                        + "]}}");
    }

    /** Overwrites three items in a transaction, with a client request token as SDKs send it. */
    public static Workload transact(Dataset data) {
        String run = UUID.randomUUID().toString().substring(0, 8);
        return new Workload(
                TRANSACT,
                "TransactWriteItems",
                0,
                n -> "{\"ClientRequestToken\":\"" + run + "-" + n + "\",\"TransactItems\":["
                        + LongStream.range(n * TRANSACTION_PUTS, (n + 1) * TRANSACTION_PUTS)
                                .mapToObj(i -> "{\"Put\":" + start(data) + ",\"Item\":"
                                        + data.item(data.keyOfRequest(i)) + "}}")
                                .collect(Collectors.joining(","))
                        + "]}");
    }

    private static String start(Dataset data) {
        return "{\"TableName\":\"" + data.table() + "\"";
    }

    private static String key(Dataset data, long n) {
        return ",\"Key\":{" + data.keyOfRequest(n) + "}";
    }

    @Override
    public Connection connect(InetSocketAddress address) throws IOException {
        return new HttpConnection(address);
    }

    @Override
    public boolean hasExpectedItems(String response) {
        return response.split("\"payload\":", -1).length - 1 == itemsRead;
    }

    @Override
    public byte[] request(long n) {
        byte[] json = body.apply(n).getBytes(StandardCharsets.UTF_8);
        String target = "DynamoDB_20120810." + operation;
        byte[] head = ("POST / HTTP/1.1\r\nHost: dynamodb\r\nContent-Type: application/x-amz-json-1.0\r\n"
                        + "X-Amz-Target: " + target + "\r\n"
                        + signer.headers(target, json)
                        + "Content-Length: " + json.length + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        byte[] request = new byte[head.length + json.length];
        System.arraycopy(head, 0, request, 0, head.length);
        System.arraycopy(json, 0, request, head.length, json.length);
        return request;
    }
}
