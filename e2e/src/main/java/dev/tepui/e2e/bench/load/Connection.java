package dev.tepui.e2e.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A client connection with one request in flight. It parses just enough of the response to find its end. Not
 * thread-safe.
 */
abstract class Connection implements AutoCloseable {
    private final InetSocketAddress address;
    private final boolean overTls;
    private SocketChannel socket;
    private ByteChannel channel;
    private SelectionKey key;
    private ByteBuffer out;
    private ByteBuffer in = ByteBuffer.allocate(16 * 1024);
    private long since;
    private long number;
    /** The length of the response; negative until it is known. */
    private int total;

    private boolean inFlight;

    Connection(InetSocketAddress address, boolean overTls) throws IOException {
        this.address = address;
        this.overTls = overTls;
        connect();
    }

    private void connect() throws IOException {
        socket = SocketChannel.open(address);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel = overTls ? new TlsChannel(socket) : socket;
        socket.configureBlocking(false);
    }

    InetSocketAddress address() {
        return address;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Whether a request awaits its response. */
    boolean isInFlight() {
        return inFlight;
    }

    void register(Selector selector) throws IOException {
        key = socket.register(selector, SelectionKey.OP_READ, this);
    }

    /** Sends a request whose latency counts from {@code from}, a reading of {@link System#nanoTime()}. */
    void send(byte[] request, long from) throws IOException {
        if (!isOpen()) {
            connect();
            register(key.selector());
        }
        out = ByteBuffer.wrap(request);
        // Keep what followed the last response: an HTTP/2 server sends control frames at any time.
        in.flip().position(total).compact();
        total = -1;
        inFlight = true;
        since = from;
        flush();
    }

    /** The time from which the request's latency is measured. */
    long since() {
        return since;
    }

    /** The number of the last request in its workload, if the sender has set it. */
    long number() {
        return number;
    }

    void setNumber(long number) {
        this.number = number;
    }

    private void flush() throws IOException {
        channel.write(out);
        key.interestOps(out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    /** Reads and writes as much as possible without blocking. Returns true once, when the response is complete. */
    boolean advance() throws IOException {
        if (inFlight && out.hasRemaining()) {
            flush();
        }
        while (true) {
            if (channel.read(in) < 0) {
                throw new EOFException("the server closed the connection");
            }
            if (total < 0) {
                total = length(in.array(), in.position());
            }
            if (inFlight && total >= 0 && in.position() >= total) {
                inFlight = false;
                if (isLastResponse()) {
                    close();
                }
                return true;
            }
            if (in.hasRemaining()) {
                return false;
            }
            grow();
        }
    }

    private void grow() {
        ByteBuffer larger = ByteBuffer.allocate(in.capacity() * 2);
        in.flip();
        larger.put(in);
        in = larger;
    }

    /**
     * Returns the length of the response, given its first {@code count} bytes, or a negative number if they do not
     * determine it yet.
     */
    abstract int length(byte[] bytes, int count) throws IOException;

    /** Whether the last response reports success. */
    abstract boolean isSuccess();

    /** Whether the server closes the connection after the response. The next request then opens a new one. */
    boolean isLastResponse() {
        return false;
    }

    /** Returns the error text of the last response. */
    String error() {
        return body();
    }

    /** Returns the last response without protocol framing. */
    String body() {
        return body(in.array(), total);
    }

    /** Returns the body of a response of {@code count} bytes. */
    abstract String body(byte[] bytes, int count);

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
