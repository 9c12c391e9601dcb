package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.CredentialEndpoint;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.IdleConnectionReaper;
import dev.tepui.storage.api.connection.TicketReleases;
import dev.tepui.storage.api.http.ResponseSender.MediaType;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Invocation;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RequestAdmission;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestIds;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.pool.admission.Admission;
import dev.tepui.storage.wire.error.ApiError;
import io.vertx.core.Context;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Handles the HTTP requests of one event loop, from their headers to the response. An immediately available response is
 * sent in the same loop iteration; an asynchronous one returns to the loop. Not thread-safe.
 */
final class ApiExchanges implements AutoCloseable {
    static final CharSequence TARGET = HttpHeaders.createOptimized("X-Amz-Target");
    private static final CharSequence INVOCATION_ID = HttpHeaders.createOptimized("amz-sdk-invocation-id");
    private static final CharSequence SDK_REQUEST = HttpHeaders.createOptimized("amz-sdk-request");
    private static final CharSequence SDK_RETRY = HttpHeaders.createOptimized("amz-sdk-retry");
    /** Newer SDKs wait at least this long before they retry. */
    private static final CharSequence RETRY_AFTER_MILLIS = HttpHeaders.createOptimized("x-amz-retry-after");

    private static final String PREFLIGHT_CACHED_SECONDS = "172800";
    private static final String UNKNOWN = "Unknown";
    private static final String TOO_LARGE = "RequestEntityTooLarge";
    private static final int TOO_LARGE_STATUS = 413;

    /**
     * The body limit for requests that need no authentication: credential requests, which carry a token and a policy,
     * and requests without an operation.
     */
    private static final int UNAUTHENTICATED_MAX_BYTES = 64 * 1024;

    /** The response to a larger read is written on another thread, because it would occupy the loop for over 0.5 ms. */
    private static final int INLINE_READ_MAX_BYTES = 128 << 10;

    /** The operations with large responses that change nothing, so that they can be throttled after they have run. */
    private static final Set<String> READS =
            Set.of("GetItem", "BatchGetItem", "TransactGetItems", "Query", "Scan", "SearchVectors", "GetRecords");

    private final ApiServerConfig config;
    private final Dispatcher dispatcher;
    private final RequestObserver observer;
    private final IdleConnectionReaper<HttpConnection> watch;
    private final RequestBudget budget;
    private final AccessGate access;
    private final HttpAccessAdapter visits;
    private final MultiRegionEndpoint multiRegion;
    private final ResponseSender sender;
    private final ResponseBuffer reused = new ResponseBuffer();
    private Context context;
    private TicketReleases releases;
    private WorkerExecutor writers;

    /** The number of operations in flight. Written only by the event loop. */
    private volatile int inFlight;

    ApiExchanges(ApiServer.Parts parts, IdleConnectionReaper<HttpConnection> watch) {
        this.config = parts.config();
        this.dispatcher = parts.dispatcher();
        this.observer = parts.observer();
        this.budget = parts.budget();
        this.access = parts.access();
        this.visits = new HttpAccessAdapter(access, dispatcher);
        this.multiRegion = parts.multiRegion();
        this.sender = new ResponseSender(access::epochMillis);
        this.watch = watch;
    }

    void on(Context eventLoop) {
        context = eventLoop;
        releases = new TicketReleases(eventLoop.owner());
        writers = eventLoop.owner().createSharedWorkerExecutor("response-writer", config.eventLoops());
    }

    /** The number of operations in flight. Thread-safe. */
    int inFlight() {
        return inFlight;
    }

    /** Makes every later response close its connection. Thread-safe. */
    void closeConnectionsAfterResponse() {
        sender.closeConnectionsAfterResponse();
    }

    /** Called when a request's headers have arrived. */
    void begin(HttpServerRequest request) {
        IdleConnectionReaper.State connection = watch.of(request.connection());
        RequestBody body = new RequestBody(new RequestMemory(budget));
        long now = System.nanoTime();
        connection.bodyBegins(body, now);
        if (connection.isExpired(now)) {
            request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        request.exceptionHandler(broken -> {
            connection.bodyEnds(body);
            body.forget();
            body.memory().release();
        });
        AccessGate.AccessCheck visit = visits.begin(request);
        boolean asksFirst = request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true);
        if (declaredTooLarge(request)) {
            reject(request, new RequestBody.TooLargeException());
            if (asksFirst) {
                request.connection().close();
            }
            return;
        }
        if (asksFirst) {
            request.response().writeContinue();
        }
        if (visits.isLogin(request)) {
            body.limit(UNAUTHENTICATED_MAX_BYTES);
        } else if (visit == null) {
            body.keepUpTo(UNAUTHENTICATED_MAX_BYTES);
        } else if (visit.isRejected()) {
            body.keepNothing();
        }
        request.handler(piece -> {
            try {
                body.add(piece);
            } catch (RuntimeException rejected) {
                body.memory().release();
                reject(request, rejected);
            }
        });
        request.endHandler(end -> {
            connection.bodyEnds(body);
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
        sender.addCommonHeaders(request.response(), RequestIds.next())
                .putHeader(ResponseSender.CRC, ResponseSender.CRC_OF_NOTHING);
        HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
    }

    /** Responds before the body has arrived, and closes the connection. */
    private void reject(HttpServerRequest request, RuntimeException why) {
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        if (why instanceof RequestBody.TooLargeException) {
            sendTooLarge(request);
        } else {
            ApiError error = Dispatcher.toError(why, UNKNOWN, UNKNOWN);
            reused.writeShort(out -> Dispatcher.write(out, error));
            reused.compress(ResponseSender.acceptedBy(request));
            sender.send(request, RequestIds.next(), error.type().status(), reused);
            observer.responded(UNKNOWN, null, error.type().shortName(), 0);
        }
        discardRest(request);
    }

    /** DynamoDB's response has no body. */
    private void sendTooLarge(HttpServerRequest request) {
        request.response().setChunked(true);
        sender.sendNothing(request, TOO_LARGE_STATUS);
        observer.responded(UNKNOWN, null, TOO_LARGE, 0);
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
            new Exchange(request, connection, body, visit).run();
            return;
        }
        body.memory().release();
        if (request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD) {
            sender.sendText(
                    request,
                    RequestIds.next(),
                    200,
                    MediaType.TEXT,
                    "healthy: " + HttpAccessAdapter.host(request) + " ");
        } else if (request.method() == HttpMethod.OPTIONS && request.headers().contains(HttpHeaders.ORIGIN)) {
            preflight(request);
        } else {
            sender.sendText(request, RequestIds.next(), 404, MediaType.UNNAMED, "<UnknownOperationException/>\n");
            observer.responded(UNKNOWN, null, ApiError.unknownOperation().type().shortName(), 0);
        }
        connection.responded(System.nanoTime());
    }

    /** Handles a request for credentials or for the caller's identity. */
    private void logIn(HttpServerRequest request, IdleConnectionReaper.State connection, RequestBody body) {
        long startNanos = System.nanoTime();
        String requestId = RequestIds.next();
        connection.operationBegins();
        inFlight++;
        CompletableFuture.completedFuture(body.received())
                .thenCompose(form -> visits.logIn(request, form, requestId))
                .whenComplete((response, failure) -> context.runOnContext(turn -> {
                    inFlight--;
                    body.memory().release();
                    String result = sendLogin(request, requestId, response, failure);
                    long now = System.nanoTime();
                    connection.operationEnds(now);
                    observer.responded(HttpAccessAdapter.LOGIN, null, result, now - startNanos);
                }));
    }

    /** Returns the result for the metrics. */
    private String sendLogin(
            HttpServerRequest request, String requestId, CredentialEndpoint.Response response, Throwable failure) {
        boolean isOpen = !request.response().closed();
        if (failure == null) {
            MediaType type = request.method() == HttpMethod.GET ? MediaType.JSON : MediaType.XML;
            if (isOpen) {
                sender.sendText(request, requestId, response.status(), type, response.body());
            }
            return response.result();
        }
        ApiError error = Dispatcher.toError(failure, HttpAccessAdapter.LOGIN, requestId);
        // This status makes SDKs back off, even if they cannot parse the response.
        ApiError.Type reported = error.type().isThrottling() ? ApiError.Type.SERVICE_UNAVAILABLE : error.type();
        if (isOpen) {
            sender.sendNothing(request, reported.status());
        }
        return error.type().shortName();
    }

    /** Responds to a CORS preflight. As with DynamoDB, any web page that has credentials may use the API. */
    private void preflight(HttpServerRequest request) {
        HttpServerResponse response = request.response();
        String headers = request.getHeader(HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS);
        if (headers != null) {
            response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, headers);
        }
        String method = request.getHeader(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD);
        if (method != null) {
            response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, method);
        }
        response.putHeader(HttpHeaders.ACCESS_CONTROL_MAX_AGE, PREFLIGHT_CACHED_SECONDS);
        sender.sendNothing(request, 200);
    }

    @Override
    public void close() {
        reused.close();
    }

    /** A complete request for an operation. */
    private final class Exchange implements RequestOrigin {
        private final HttpServerRequest request;
        private final IdleConnectionReaper.State connection;
        private final RequestBody body;
        /** Null when the request names no operation. */
        private final AccessGate.AccessCheck visit;

        private final String requestId = RequestIds.next();
        private final long startNanos = System.nanoTime();
        private String operation = UNKNOWN;
        /** Null until the request is parsed. */
        private Call call;

        private RequestAdmission admission;

        private ResponseBuffer buffer = reused;

        Exchange(
                HttpServerRequest request,
                IdleConnectionReaper.State connection,
                RequestBody body,
                AccessGate.AccessCheck visit) {
            this.request = request;
            this.connection = connection;
            this.body = body;
            this.visit = visit;
        }

        @Override
        public void resume(Runnable waiting) {
            context.runOnContext(turn -> waiting.run());
        }

        @Override
        public boolean isDisconnected() {
            return request.response().closed();
        }

        void run() {
            connection.operationBegins();
            changeInFlight(1);
            CompletableFuture<Operation.ResponseBody> response;
            try {
                response = start();
            } catch (RuntimeException e) {
                finish(null, e);
                return;
            }
            if (response.isDone()) {
                response.whenComplete(this::finish);
            } else {
                response.whenComplete((result, failure) -> context.runOnContext(turn -> finish(result, failure)));
            }
        }

        private CompletableFuture<Operation.ResponseBody> start() {
            Operations.Entry entry = dispatcher.find(request.getHeader(TARGET));
            if (entry != null) {
                operation = entry.name();
            }
            if (inFlight > config.inFlightMax()) {
                throw ApiError.throttling("Too many concurrent requests");
            }
            byte[] received = body.received();
            Caller caller = visit == null ? null : visit.authenticate(received);
            if (visit != null && multiRegion.handles(request)) {
                return multiRegion.handle(request, operation, received).toCompletableFuture();
            }
            ContentCoding coding = ContentCoding.named(request.getHeader(HttpHeaders.CONTENT_ENCODING));
            if (coding == null) {
                throw ApiError.serialization("The content encoding of the request is not supported");
            }
            byte[] bytes = body.unwrap(received, coding, reused.compression());
            if (entry == null) {
                throw Dispatcher.unknownOperation(request.getHeader(TARGET), bytes);
            }
            call = dispatcher.read(caller, entry, bytes, body.memory());
            admission = dispatcher.requireAdmission(call, this);
            dispatcher.identify(
                    call,
                    Invocation.of(
                            request.getHeader(INVOCATION_ID),
                            request.getHeader(SDK_REQUEST),
                            request.getHeader(SDK_RETRY)));
            return visit.permit(call, entry)
                    .thenCompose(permitted -> entry.operation().handle(call))
                    .toCompletableFuture();
        }

        private void finish(Operation.ResponseBody response, Throwable failure) {
            ContentCoding.Preference accepted = ResponseSender.acceptedBy(request);
            if (failure == null && admission != null && admission.readBytes() > INLINE_READ_MAX_BYTES) {
                buffer = new ResponseBuffer();
                writers.executeBlocking(() -> write(response, null, accepted), false)
                        .onComplete(error -> end(() -> send(error), true), broken -> finish(null, broken))
                        .onComplete(sent -> buffer.close());
            } else if (failure instanceof RequestBody.TooLargeException) {
                end(this::rejectAsTooLarge, false);
            } else {
                ApiError error = failure == null ? null : Dispatcher.toError(failure, operation, requestId);
                if (error != null && admission != null && admission.wasEvicted()) {
                    rejectLater(error, accepted);
                } else {
                    end(() -> send(write(response, error, accepted)), error == null);
                }
            }
        }

        private void end(Runnable response, boolean hasSucceeded) {
            changeInFlight(-1);
            try {
                response.run();
            } finally {
                if (admission != null) {
                    admission.end(hasSucceeded, releases);
                }
            }
        }

        /** Frees the request at once. The delay keeps a client that retries immediately from using the member. */
        private void rejectLater(ApiError error, ContentCoding.Preference accepted) {
            changeInFlight(-1);
            String table = call.table();
            visit.audit(call, requestId, error);
            call = null;
            admission = null;
            body.memory().release();
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            context.owner().setTimer(Math.max(1, Admission.WAIT_MAX_MILLIS - waitedMillis), timer -> {
                write(null, error, accepted);
                deliver(error, table);
            });
        }

        private void rejectAsTooLarge() {
            body.memory().release();
            sendTooLarge(request);
            connection.operationEnds(System.nanoTime());
        }

        private void send(ApiError error) {
            if (visit != null) {
                visit.audit(call, requestId, error);
            }
            deliver(error, call == null ? null : call.table());
        }

        /** Sends what has been written. */
        private void deliver(ApiError error, String table) {
            int status = 200;
            String result = RequestObserver.OK;
            if (error != null) {
                if (error.throttling() != null && error.throttling().retryAfterMillis() > 0) {
                    long pause = error.throttling().retryAfterMillis();
                    request.response().putHeader(RETRY_AFTER_MILLIS, Long.toString(pause));
                }
                status = error.type().status();
                result = error.type().shortName();
            }
            if (request.response().closed()) {
                body.memory().release();
            } else {
                body.memory().takeInAnyCase(buffer.unchargedBytes());
                sender.send(request, requestId, status, buffer)
                        .onComplete(sent -> body.memory().release());
            }
            buffer.clear();
            long now = System.nanoTime();
            connection.operationEnds(now);
            observer.responded(operation, table, result, now - startNanos);
        }

        /** Writes the error, or the result if there is none. Returns the error that the client gets, or null. */
        private ApiError write(Operation.ResponseBody response, ApiError error, ContentCoding.Preference accepted) {
            ApiError sent = error;
            try {
                buffer.write(error == null ? response : out -> Dispatcher.write(out, error, operation), body.memory());
            } catch (RuntimeException failure) {
                ApiError unsendable = errorOfUnsendable(failure);
                buffer.writeShort(out -> Dispatcher.write(out, unsendable, operation));
                sent = unsendable;
            }
            buffer.compress(accepted);
            return sent;
        }

        private ApiError errorOfUnsendable(RuntimeException failure) {
            ApiError error = Dispatcher.toError(failure, operation, requestId);
            return error.type().isThrottling() && !READS.contains(operation)
                    ? ApiError.outcomeUnknown(
                            "The request was processed, but its response cannot be sent: " + error.getMessage())
                    : error;
        }

        private void changeInFlight(int by) {
            inFlight += by;
        }
    }
}
