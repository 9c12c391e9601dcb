package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.cbor.ValueBoundaryScanner;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import javax.net.SocketFactory;

/**
 * A raw connection to the DAX port, without a client library. Sends arbitrary bytes and splits the input into
 * responses.
 */
public final class RawDax implements AutoCloseable {
    static final long ENDPOINTS = 455855874L;
    static final long GET_ITEM = 263244906L;
    static final long DELETE_ITEM = 1013539361L;
    static final long DEFINE_KEY_SCHEMA = -742646399L;

    private static final int FRAME_HEADER_BYTES = 8;

    /**
     * A response.
     *
     * @param codes the error codes; empty if the request succeeded
     * @param values the values after the codes
     */
    public record Response(List<?> codes, List<Object> values) {
        static Response of(byte[] bytes) {
            List<Object> all = CborReader.readAll(bytes);
            return new Response((List<?>) all.getFirst(), all.subList(1, all.size()));
        }

        /** The text of an error. */
        public String message() {
            return (String) values.getFirst();
        }

        /** The name of an error. */
        Object error() {
            return ((List<?>) values.get(1)).get(1);
        }
    }

    private final Socket socket;
    private final DataInputStream in;

    /** Connects to a loopback port. {@code patience} is the read timeout. */
    RawDax(int port, Duration patience) {
        this(SocketFactory.getDefault(), port, patience);
    }

    /** Connects to a loopback port with a socket from the given factory. */
    RawDax(SocketFactory sockets, int port, Duration patience) {
        this(sockets, "127.0.0.1", port, patience);
    }

    /** Connects to a node process at its own loopback address. */
    public RawDax(String address, int port, Duration patience) {
        this(SocketFactory.getDefault(), address, port, patience);
    }

    private RawDax(SocketFactory sockets, String address, int port, Duration patience) {
        try {
            socket = sockets.createSocket(address, port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) patience.toMillis());
            in = new DataInputStream(socket.getInputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The handshake of the Java client if {@code layering} is 1, and of the JavaScript client if it is 0. */
    public static byte[] handshake(int layering) {
        CborWriter out = new CborWriter().text("J7yne5G").number(layering).nil();
        return out.beginMap(1).key("UserAgent").text("test").endMap().number(0).toBytes();
    }

    /** A request; {@code arguments} writes what follows the method's number. */
    public static byte[] request(long method, Consumer<CborWriter> arguments) {
        CborWriter out = new CborWriter().number(1).number(method);
        arguments.accept(out);
        return out.toBytes();
    }

    /** A GetItem request for an item whose key is one string. */
    static byte[] getItem(String table, String key) {
        return request(GET_ITEM, out -> out.bytes(utf8(table)).bytes(utf8(key)).nil());
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Concatenates the parts. */
    static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    public RawDax send(byte[]... parts) throws IOException {
        socket.getOutputStream().write(join(parts));
        return this;
    }

    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Reads the next framed response. */
    public Response readFrame() throws IOException {
        int length = in.readInt();
        if (in.readInt() != 1 << 24) {
            throw new IOException("Not the header of a single-frame response");
        }
        byte[] response = in.readNBytes(length - FRAME_HEADER_BYTES);
        if (response.length < length - FRAME_HEADER_BYTES) {
            throw new EOFException("The connection closed in the middle of a response");
        }
        return Response.of(response);
    }

    /** Reads the next unframed response: the given number of values after the codes, or the values of an error. */
    Response read(int values) throws IOException {
        return Response.of(readBytes(values));
    }

    /** Like {@link #read}, but does not decode the response. */
    public byte[] readBytes(int values) throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        ValueBoundaryScanner end = new ValueBoundaryScanner();
        int read = 0;
        int wanted = 1 + values;
        while (read < wanted) {
            byte next = in.readByte();
            response.write(next);
            if (end.find(new byte[] {next}, 0, 1) > 0) {
                read++;
                // The codes of a success are one byte. Those of an error are followed by two values.
                wanted = read == 1 && response.size() > 1 ? 3 : wanted;
            }
        }
        return response.toByteArray();
    }

    /** Whether the server closes the connection within the timeout, without sending anything more. */
    boolean isClosedByServer() throws IOException {
        try {
            return in.read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
