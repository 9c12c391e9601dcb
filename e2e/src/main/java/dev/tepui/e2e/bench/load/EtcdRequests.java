package dev.tepui.e2e.bench.load;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * Calls of etcd's KV service that access the same keys in the same order as a {@link Workload}. The value of a key is
 * the item's payload.
 *
 * @param name the gRPC method
 * @param itemsRead one for a read, and zero for a write
 */
public record EtcdRequests(String name, int itemsRead, Dataset data) implements Requests {
    /** The field numbers in PutRequest and RangeRequest of etcd's rpc.proto. */
    private static final int KEY = 1;

    private static final int VALUE = 2;

    private static final int LENGTH_DELIMITED = 2;

    public static EtcdRequests put(Dataset data) {
        return new EtcdRequests("Put", 0, data);
    }

    /** Reads one key. The read is linearizable, which is etcd's default. */
    public static EtcdRequests get(Dataset data) {
        return new EtcdRequests("Range", 1, data);
    }

    @Override
    public byte[] request(long n) {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        writeField(message, KEY, data.partitionOfRequest(n));
        if (itemsRead == 0) {
            writeField(message, VALUE, data.payload());
        }
        return message.toByteArray();
    }

    private static void writeField(ByteArrayOutputStream message, int field, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        message.write(field << 3 | LENGTH_DELIMITED);
        int length = bytes.length;
        for (; length > 0x7f; length >>>= 7) {
            message.write(length & 0x7f | 0x80);
        }
        message.write(length);
        message.writeBytes(bytes);
    }

    @Override
    public Connection connect(InetSocketAddress address) throws IOException {
        return new GrpcConnection(address, "/etcdserverpb.KV/" + name);
    }

    @Override
    public boolean hasExpectedItems(String response) {
        return response.contains(data.payload()) == (itemsRead > 0);
    }

    @Override
    public boolean isExpectedError(String response) {
        return false;
    }
}
