package dev.tepui.storage.api.http;

import dev.tepui.storage.api.request.RequestIds;
import dev.tepui.storage.wire.http.ChunkedBodySender;
import dev.tepui.storage.wire.http.TransferMonitor;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.zip.CRC32;

/**
 * Sends the HTTP responses of one event loop and adds their common headers: server, date, request ID and the body's
 * checksum. The checksum covers the body after compression, because SDKs verify it before they decompress. Not
 * thread-safe.
 */
final class ResponseSender {
    /** The Content-Type of a response. */
    enum MediaType {
        /** The type that the SDKs use. */
        AMAZON_JSON("application/x-amz-json-1.0"),
        /** The type that the SDKs use for Application Auto Scaling. */
        AMAZON_JSON_1_1("application/x-amz-json-1.1"),
        /** For clients that sent this type. */
        JSON("application/json"),
        /** For STS responses. */
        XML("text/xml"),
        /** For the health check. */
        TEXT("text/plain"),
        /** For DynamoDB's XML responses, which have no Content-Type. */
        UNNAMED(null);

        private final CharSequence header;

        MediaType(String header) {
            this.header = header == null ? null : HttpHeaders.createOptimized(header);
        }
    }

    /** The header with the ID that identifies a request in logs. */
    private static final CharSequence REQUEST_ID = HttpHeaders.createOptimized("x-amzn-RequestId");
    /** The header with the checksum of the body. */
    static final CharSequence CRC = HttpHeaders.createOptimized("x-amz-crc32");

    /** The checksum of an empty body. */
    static final CharSequence CRC_OF_NOTHING = HttpHeaders.createOptimized("0");

    private static final int SERVER_ERROR_MIN_STATUS = 500;
    private static final CharSequence SERVER = HttpHeaders.createOptimized("Server");

    private final HttpDate date;
    private final CRC32 crc = new CRC32();
    private volatile BooleanSupplier closing = () -> false;

    /** @param epochMillis the clock for the Date header */
    ResponseSender(LongSupplier epochMillis) {
        date = new HttpDate(epochMillis);
    }

    /** Makes each response close its connection while the condition holds. Thread-safe. */
    void closeConnectionsWhile(BooleanSupplier condition) {
        closing = condition;
    }

    /**
     * Sends a body. Completes when all of it has been written to the network or the write has failed. The response's
     * memory is free after that.
     */
    Future<Void> send(
            HttpServerRequest request, String requestId, int status, ResponseBuffer body, TransferMonitor monitor) {
        HttpServerResponse response = begin(request, requestId, status);
        if (body.coding() != ContentCoding.IDENTITY) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, body.coding().token());
        }
        byte[] bytes = body.array();
        int length = body.length();
        addBodyHeaders(response, MediaTypes.ofResponse(request), bytes, length);
        return closeIfReported(
                request,
                length > JsonText.KEPT_MAX_BYTES
                        ? ChunkedBodySender.end(response, monitor, bytes, length)
                        : response.end(Buffer.buffer(length).appendBytes(bytes, 0, length)));
    }

    /** Returns the content coding that the client prefers. */
    static ContentCoding.Preference acceptedBy(HttpServerRequest request) {
        if (!request.headers().contains(HttpHeaders.ACCEPT_ENCODING)) {
            return ContentCoding.Preference.NONE;
        }
        return ContentCoding.preferred(String.join(",", request.headers().getAll(HttpHeaders.ACCEPT_ENCODING)));
    }

    /** Sends a short text. */
    void sendText(HttpServerRequest request, String requestId, int status, MediaType type, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        HttpServerResponse response = begin(request, requestId, status);
        addBodyHeaders(response, type, body, body.length);
        closeIfReported(request, response.end(Buffer.buffer(body)));
    }

    /** Sends a response without a body. Headers that are already set are kept. */
    void sendNothing(HttpServerRequest request, int status) {
        HttpServerResponse response = begin(request, RequestIds.next(), status);
        closeIfReported(request, response.putHeader(CRC, CRC_OF_NOTHING).end());
    }

    /** Adds the Server, Date and request ID headers. */
    HttpServerResponse addCommonHeaders(HttpServerResponse response, String requestId) {
        return response.putHeader(HttpHeaders.SERVER, SERVER)
                .putHeader(HttpHeaders.DATE, date.now())
                .putHeader(REQUEST_ID, HttpHeaders.createOptimized(requestId));
    }

    private HttpServerResponse begin(HttpServerRequest request, String requestId, int status) {
        HttpServerResponse response =
                addCommonHeaders(request.response(), requestId).setStatusCode(status);
        // Closes the connection, so that the client's retry may reach another node.
        if (closing.getAsBoolean() || status >= SERVER_ERROR_MIN_STATUS) {
            response.putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        return response;
    }

    private void addBodyHeaders(HttpServerResponse response, MediaType type, byte[] body, int length) {
        crc.reset();
        crc.update(body, 0, length);
        response.putHeader(CRC, Long.toString(crc.getValue()));
        if (type.header != null) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, type.header);
        }
    }

    /**
     * Closes the connection after a "Connection: close" response, unless the client is still sending and would miss it.
     */
    private static Future<Void> closeIfReported(HttpServerRequest request, Future<Void> sent) {
        return request.isEnded()
                        && request.response().headers().contains(HttpHeaders.CONNECTION, HttpHeaders.CLOSE, true)
                ? sent.onComplete(done -> request.connection().close())
                : sent;
    }
}
