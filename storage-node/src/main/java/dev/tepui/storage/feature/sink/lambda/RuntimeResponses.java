package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.wire.http.ChunkedBodySender;
import dev.tepui.storage.wire.http.TransferMonitor;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/** Writes the responses of the Lambda Runtime API. */
final class RuntimeResponses {
    private static final int UNCHUNKED_MAX_BYTES = 64 * 1024;

    private RuntimeResponses() {}

    /** Responds to a request for the next invocation. The stage fails if the event was not sent completely. */
    static Future<Void> event(
            HttpServerRequest request, Claimed invocation, long epochMillis, TransferMonitor monitor) {
        String digits = invocation.requestId().replace("-", "");
        String trace = "Root=1-%08x-%s;Parent=%s;Sampled=0"
                .formatted(epochMillis / 1_000, digits.substring(8), digits.substring(16));
        HttpServerResponse response = json(request, 200)
                .putHeader("Lambda-Runtime-Aws-Request-Id", invocation.requestId())
                .putHeader("Lambda-Runtime-Deadline-Ms", Long.toString(epochMillis + invocation.timeoutMillis()))
                .putHeader("Lambda-Runtime-Invoked-Function-Arn", invocation.functionArn())
                .putHeader("Lambda-Runtime-Trace-Id", trace);
        byte[] event = invocation.event();
        return event.length > UNCHUNKED_MAX_BYTES
                ? ChunkedBodySender.end(response, monitor, event, event.length)
                : response.end(Buffer.buffer(event));
    }

    /** Acknowledges a result. Several clients exit on any other status, so a late result also receives this one. */
    static void accepted(HttpServerRequest request) {
        json(request, 202).end("{\"status\":\"OK\"}");
    }

    static void deny(HttpServerRequest request) {
        reject(
                request,
                403,
                "AccessDenied",
                "The request has no valid token. Set AWS_LAMBDA_RUNTIME_API from the current Secret of the sink.");
    }

    /** Responds with an error in the format of the Runtime API, and closes the connection. */
    static void reject(HttpServerRequest request, int status, String type, String message) {
        JsonText body = new JsonText().beginObject().member("errorMessage", message);
        json(request, status)
                .putHeader("Connection", "close")
                .end(Buffer.buffer(body.member("errorType", type).endObject().toBytes()))
                .onComplete(sent -> request.connection().close());
    }

    private static HttpServerResponse json(HttpServerRequest request, int status) {
        return request.response().setStatusCode(status).putHeader("Content-Type", "application/json");
    }
}
