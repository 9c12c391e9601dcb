package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.CredentialEndpoint;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.IdleConnectionReaper;
import dev.tepui.storage.api.http.ResponseSender.MediaType;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestIds;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.http.TransferMonitor;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Receives the HTTP requests of one event loop, and passes operations to an {@link OperationExchange}. An immediately
 * available response is sent in the same loop iteration; an asynchronous one returns to the loop. Not thread-safe.
 */
final class ApiExchanges implements AutoCloseable {
    static final CharSequence TARGET = HttpHeaders.createOptimized("X-Amz-Target");
    /**
     * The body limit for requests that need no authentication: credential requests, which carry a token and a policy,
     * and requests without an operation.
     */
    private static final int UNAUTHENTICATED_MAX_BYTES = 64 * 1024;

    private final LoopResources loop;
    private final IdleConnectionReaper<HttpConnection> watch;
    private final RequestBudget budget;
    private final HttpAccessAdapter visits;
    private final CorsPolicy cors;

    ApiExchanges(ApiServer.Parts parts, IdleConnectionReaper<HttpConnection> watch) {
        this.loop = new LoopResources(parts);
        this.budget = parts.budget();
        this.visits = new HttpAccessAdapter(parts.access(), parts.dispatcher());
        this.cors = new CorsPolicy(parts.access(), parts.config().origins());
        this.watch = watch;
    }

    void on(Context eventLoop) {
        loop.on(eventLoop);
    }

    /** The number of operations in flight. Thread-safe. */
    int inFlight() {
        return loop.inFlight();
    }

    /** Makes each response close its connection while the condition holds. Thread-safe. */
    void closeConnectionsWhile(BooleanSupplier condition) {
        loop.sender.closeConnectionsWhile(condition);
    }

    /** Called when a request's headers have arrived. */
    void begin(HttpServerRequest request) {
        IdleConnectionReaper.State connection = watch.of(request.connection());
        RequestBody body = new RequestBody(new RequestMemory(budget));
        long now = System.nanoTime();
        connection.bodyBegins(body.memory(), now);
        if (connection.isExpired(now)) {
            request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        request.exceptionHandler(broken -> {
            connection.bodyEnds(body.memory());
            body.forget();
            body.memory().release();
        });
        ApiError denial = cors.apply(request);
        boolean asksFirst = request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true);
        if (denial != null || declaredTooLarge(request)) {
            reject(request, denial != null ? denial : new RequestBody.TooLargeException());
            if (asksFirst) {
                request.connection().close();
            }
            return;
        }
        if (asksFirst) {
            request.response().writeContinue();
        }
        AccessGate.AccessCheck visit = visits.begin(request);
        if (visits.isLogin(request)) {
            body.limit(UNAUTHENTICATED_MAX_BYTES);
        } else if (visit == null) {
            body.keepUpTo(UNAUTHENTICATED_MAX_BYTES);
        } else if (visit.isRejected()) {
            body.keepNothing();
        }
        request.handler(piece -> {
            connection.monitor().recordBytes(piece.length());
            try {
                body.add(piece);
            } catch (RuntimeException rejected) {
                body.memory().release();
                reject(request, rejected);
            }
        });
        request.endHandler(end -> {
            connection.bodyEnds(body.memory());
            respond(request, connection, body, visit);
        });
    }

    private static boolean declaredTooLarge(HttpServerRequest request) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        // Netty has already rejected non-numeric values, and a longer number is too large anyway.
        return length != null && (length.length() > 9 || Long.parseLong(length) > ApiServerConfig.REQUEST_MAX_BYTES);
    }

    /** Responds to invalid or oversized HTTP with a bare status, and closes the connection. */
    void rejectInvalid(HttpServerRequest request) {
        loop.sender
                .addCommonHeaders(request.response(), RequestIds.next())
                .putHeader(ResponseSender.CRC, ResponseSender.CRC_OF_NOTHING);
        HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
    }

    /** Responds before the body has arrived, and closes the connection. */
    private void reject(HttpServerRequest request, RuntimeException why) {
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        if (why instanceof RequestBody.TooLargeException) {
            loop.sendTooLarge(request);
        } else {
            ApiError error = Dispatcher.toError(why, LoopResources.UNKNOWN, LoopResources.UNKNOWN);
            loop.buffer.writeShort(out -> Dispatcher.write(out, error));
            loop.buffer.compress(ResponseSender.acceptedBy(request));
            TransferMonitor monitor = watch.of(request.connection()).monitor();
            loop.sender.send(request, RequestIds.next(), error.type().status(), loop.buffer, monitor);
            loop.observer.responded(LoopResources.UNKNOWN, null, error.type().shortName(), 0);
        }
        discardRest(request);
    }

    /**
     * Discards the rest of a body, then closes the connection. Closing immediately would reset a client that is still
     * writing, which would then miss the response. The idle reaper limits the time, and the maximum request size limits
     * the bytes.
     */
    private static void discardRest(HttpServerRequest request) {
        int[] discarded = new int[1];
        request.handler((Buffer piece) -> {
            discarded[0] += piece.length();
            if (discarded[0] > ApiServerConfig.REQUEST_MAX_BYTES) {
                request.connection().close();
            }
        });
        request.endHandler(end -> request.connection().close());
    }

    /** Called when a request is complete. */
    private void respond(
            HttpServerRequest request,
            IdleConnectionReaper.State connection,
            RequestBody body,
            AccessGate.AccessCheck visit) {
        boolean post = request.method() == HttpMethod.POST;
        if (visits.isLogin(request)) {
            logIn(request, connection, body);
            return;
        }
        if (post && (body.isEmpty() || MediaTypes.ofBody(request) != null)) {
            new OperationExchange(loop, request, connection, body, visit).run();
            return;
        }
        body.memory().release();
        if (request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD) {
            loop.sender.sendText(
                    request,
                    RequestIds.next(),
                    200,
                    MediaType.TEXT,
                    "healthy: " + HttpAccessAdapter.host(request) + " ");
        } else if (request.method() == HttpMethod.OPTIONS && request.headers().contains(HttpHeaders.ORIGIN)) {
            CorsPolicy.addPreflightHeaders(request);
            loop.sender.sendNothing(request, 200);
        } else {
            loop.sender.sendText(request, RequestIds.next(), 404, MediaType.UNNAMED, "<UnknownOperationException/>\n");
            loop.observer.responded(
                    LoopResources.UNKNOWN,
                    null,
                    ApiError.unknownOperation().type().shortName(),
                    0);
        }
        connection.responded(System.nanoTime());
    }

    /** Handles a request for credentials or for the caller's identity. */
    private void logIn(HttpServerRequest request, IdleConnectionReaper.State connection, RequestBody body) {
        long startNanos = System.nanoTime();
        String requestId = RequestIds.next();
        connection.operationBegins();
        loop.operationBegins();
        CompletableFuture.completedFuture(body.received())
                .thenCompose(form -> visits.logIn(request, form, requestId))
                .whenComplete((response, failure) -> loop.context.runOnContext(turn -> {
                    loop.operationEnds();
                    body.memory().release();
                    String result = sendLogin(request, requestId, response, failure);
                    long now = System.nanoTime();
                    connection.operationEnds(now);
                    loop.observer.responded(HttpAccessAdapter.LOGIN, null, result, now - startNanos);
                }));
    }

    /** Returns the result for the metrics. */
    private String sendLogin(
            HttpServerRequest request, String requestId, CredentialEndpoint.Response response, Throwable failure) {
        boolean isOpen = !request.response().closed();
        if (failure == null) {
            MediaType type = request.method() == HttpMethod.GET ? MediaType.JSON : MediaType.XML;
            if (isOpen) {
                loop.sender.sendText(request, requestId, response.status(), type, response.body());
            }
            return response.result();
        }
        ApiError error = Dispatcher.toError(failure, HttpAccessAdapter.LOGIN, requestId);
        // This status makes SDKs back off, even if they cannot parse the response.
        ApiError.Type reported = error.type().isThrottling() ? ApiError.Type.SERVICE_UNAVAILABLE : error.type();
        if (isOpen) {
            loop.sender.sendNothing(request, reported.status());
        }
        return error.type().shortName();
    }

    @Override
    public void close() {
        loop.buffer.close();
    }
}
