package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.LongFunction;

/**
 * Requests in the DAX protocol. They read the same items as the {@link Workload} of the same name.
 *
 * @param payload the payload of each item, used to validate responses
 * @param body the function that builds the n-th request
 */
public record DaxRequests(String name, int itemsRead, String payload, LongFunction<CborBytes> body)
        implements Requests {
    private static final int GET_ITEM = 263244906;
    private static final int QUERY = -931250863;

    /**
     * Expression node types: an equality comparison, an attribute path, and a reference to one of the values that
     * follow the tree.
     */
    private static final int EQUAL = 0;

    private static final int PATH = 18;
    private static final int VALUE = 17;

    private static CborBytes call(int method) {
        return new CborBytes().number(1).number(method);
    }

    public static DaxRequests getEventual(Dataset data) {
        return new DaxRequests(
                Workload.GET_EVENTUAL,
                1,
                data.payload(),
                n -> call(GET_ITEM)
                        .bytes(data.table())
                        .bytes(data.partitionOfRequest(n))
                        .nil());
    }

    public static DaxRequests query(Dataset data) {
        return new DaxRequests(
                Workload.QUERY,
                data.itemsPerPartition(),
                data.payload(),
                n -> call(QUERY)
                        .bytes(data.table())
                        .bytes(isPartition(data.partitionOfRequest(n)))
                        .nil());
    }

    private static byte[] isPartition(String key) {
        return new CborBytes()
                .array(3)
                .number(1)
                .array(3)
                .number(EQUAL)
                .array(2)
                .number(PATH)
                .text("pk")
                .array(2)
                .number(VALUE)
                .number(0)
                .array(1)
                .text(key)
                .toBytes();
    }

    /** The requests of {@link #getEventual}, for an echo server. */
    public static DaxRequests echo(Dataset data) {
        return new DaxRequests(
                Workload.ECHO_FRAMES, 0, data.payload(), getEventual(data).body());
    }

    @Override
    public byte[] request(long n) {
        return body.apply(n).toBytes();
    }

    @Override
    public Connection connect(InetSocketAddress address) throws IOException {
        return new DaxConnection(address);
    }

    @Override
    public boolean hasExpectedItems(String response) {
        return response.split(payload, -1).length - 1 == itemsRead;
    }

    @Override
    public boolean isExpectedError(String response) {
        return false;
    }
}
