package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.time.Duration;

/**
 * A blocking connection for sequential requests whose response bodies are needed. Any error response throws an
 * exception.
 */
public final class SequentialConnection implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final InetSocketAddress address;
    private final Selector selector;
    private final Connection connection;

    /** Connects over HTTP. */
    public SequentialConnection(InetSocketAddress address) throws IOException {
        this(address, new HttpConnection(address));
    }

    /** Uses the given new connection. */
    public SequentialConnection(InetSocketAddress address, Connection connection) throws IOException {
        this.address = address;
        this.connection = connection;
        selector = Selector.open();
        connection.register(selector);
    }

    /** Sends a request and returns the response body. Blocks. */
    public String send(byte[] request) throws IOException {
        connection.send(request, System.nanoTime());
        do {
            selector.selectedKeys().clear();
            if (selector.select(PATIENCE.toMillis()) == 0) {
                throw new IOException("no response from " + address);
            }
        } while (!connection.advance());
        if (!connection.isSuccess()) {
            throw new IOException(address + " responded with " + connection.error());
        }
        return connection.body();
    }

    @Override
    public void close() throws IOException {
        connection.close();
        selector.close();
    }
}
