package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** GET commands for Redis, of {@code keys} values with {@code valueBytes} each. */
public record RedisRequests(String name, long keys, int valueBytes) implements Requests {
    /** Stores the values. */
    public void load(InetSocketAddress address) throws IOException {
        try (SequentialConnection redis = new SequentialConnection(address, connect(address))) {
            for (long n = 0; n < keys; n++) {
                redis.send(command("SET", key(n), "x".repeat(valueBytes)));
            }
        }
    }

    private String key(long n) {
        return name + "-" + Math.floorMod(n, keys);
    }

    private static byte[] command(String... words) {
        StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        return command.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public int itemsRead() {
        return 1;
    }

    @Override
    public byte[] request(long n) {
        return command("GET", key(n));
    }

    @Override
    public Connection connect(InetSocketAddress address) throws IOException {
        return new RedisConnection(address);
    }

    @Override
    public boolean hasExpectedItems(String response) {
        return response.startsWith("$" + valueBytes + "\r\n");
    }

    @Override
    public boolean isExpectedError(String response) {
        return false;
    }

    /** Reads responses that are a line, or a line with a length and that many bytes. */
    private static final class RedisConnection extends Connection {
        private static final int LINE_END_BYTES = 2;

        private boolean isSuccess;

        RedisConnection(InetSocketAddress address) throws IOException {
            super(address, false);
        }

        @Override
        int length(byte[] bytes, int count) {
            for (int end = LINE_END_BYTES; end <= count; end++) {
                if (bytes[end - 1] == '\n') {
                    isSuccess = bytes[0] != '-' && bytes[1] != '-';
                    String rest = new String(bytes, 1, end - 1 - LINE_END_BYTES, StandardCharsets.ISO_8859_1);
                    return isSuccess && bytes[0] == '$' ? end + Integer.parseInt(rest) + LINE_END_BYTES : end;
                }
            }
            return -1;
        }

        @Override
        boolean isSuccess() {
            return isSuccess;
        }

        @Override
        String body(byte[] bytes, int count) {
            return new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
        }
    }
}
