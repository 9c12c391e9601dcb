package dev.tepui.storage.wire.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.streams.WriteStream;

/**
 * Sends a large body in chunks with backpressure, so that the off-heap network buffers hold only one chunk and never
 * the whole body. Not thread-safe.
 */
public final class ChunkedBodySender {
    private static final int PIECE_BYTES = 64 * 1024;

    private final WriteStream<Buffer> client;
    private final TransferMonitor monitor;
    private final byte[] bytes;
    private final int length;
    private final Promise<Void> sent = Promise.promise();
    private int position;

    /** Prepares to send the first {@code length} bytes, at least one. The array must not be modified afterwards. */
    public ChunkedBodySender(WriteStream<Buffer> client, TransferMonitor monitor, byte[] bytes, int length) {
        this.client = client;
        this.monitor = monitor;
        this.bytes = bytes;
        this.length = length;
    }

    /** Sends the body of an HTTP response, and ends the response. */
    public static Future<Void> end(HttpServerResponse response, TransferMonitor monitor, byte[] body, int length) {
        response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(length));
        ChunkedBodySender sender = new ChunkedBodySender(response, monitor, body, length);
        response.closeHandler(closed -> sender.abandon());
        return sender.send().compose(sent -> response.end());
    }

    /**
     * Completes when the whole body has been written to the network, and fails if the connection closes first. Call
     * once.
     */
    public Future<Void> send() {
        writeChunks();
        return sent.future();
    }

    /** Fails the transfer because the connection has closed. */
    public void abandon() {
        sent.tryFail("The connection was closed");
    }

    /** Waits for each chunk. With TLS, the stream's write queue accepts megabytes before it reports that it is full. */
    private void writeChunks() {
        while (position < length) {
            int count = Math.min(PIECE_BYTES, length - position);
            Future<Void> piece = client.write(Buffer.buffer(count).appendBytes(bytes, position, count))
                    .onSuccess(written -> monitor.recordBytes(count));
            position += count;
            if (!piece.succeeded()) {
                piece.onComplete(written -> writeChunks(), sent::tryFail);
                return;
            }
        }
        sent.tryComplete();
    }
}
