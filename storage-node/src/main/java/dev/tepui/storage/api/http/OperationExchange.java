package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.connection.IdleConnectionReaper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Invocation;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RequestAdmission;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestIds;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.error.ApiError;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A complete request for an operation, from its dispatch to its response. */
final class OperationExchange implements RequestOrigin {
    /** Newer SDKs wait at least this long before they retry. */
    private static final CharSequence RETRY_AFTER_MILLIS = HttpHeaders.createOptimized("x-amz-retry-after");

    /** The response to a larger read is written on another thread, because it would occupy the loop for over 0.5 ms. */
    private static final int INLINE_READ_MAX_BYTES = 128 << 10;

    /** The operations with large responses that change nothing, so that they can be throttled after they have run. */
    private static final Set<String> READS =
            Set.of("GetItem", "BatchGetItem", "TransactGetItems", "Query", "Scan", "SearchVectors", "GetRecords");

    private final LoopResources loop;
    private final HttpServerRequest request;
    private final IdleConnectionReaper.State connection;
    private final RequestBody body;
    /** Null when the request names no operation. */
    private final AccessGate.AccessCheck visit;

    private final String requestId = RequestIds.next();
    private final long startNanos = System.nanoTime();
    private final Timeline timeline = new Timeline(System::nanoTime);
    private String operation = LoopResources.UNKNOWN;
    /** Null until the request is parsed. */
    private Call call;

    private CompletedRequest.Received parsed;
    private RequestAdmission admission;

    private ResponseBuffer buffer;

    OperationExchange(
            LoopResources loop,
            HttpServerRequest request,
            IdleConnectionReaper.State connection,
            RequestBody body,
            AccessGate.AccessCheck visit) {
        this.loop = loop;
        this.buffer = loop.buffer;
        this.request = request;
        this.connection = connection;
        this.body = body;
        this.visit = visit;
    }

    @Override
    public void resume(Runnable waiting) {
        loop.context.runOnContext(turn -> waiting.run());
    }

    @Override
    public boolean isDisconnected() {
        return request.response().closed();
    }

    void run() {
        connection.operationBegins();
        loop.operationBegins();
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
            response.whenComplete((result, failure) -> loop.context.runOnContext(turn -> finish(result, failure)));
        }
    }

    private CompletableFuture<Operation.ResponseBody> start() {
        Operations.Entry entry = loop.dispatcher.find(request.getHeader(ApiExchanges.TARGET));
        if (entry != null) {
            operation = entry.name();
        }
        if (loop.hasTooManyInFlight()) {
            throw ApiError.throttling("Too many concurrent requests");
        }
        byte[] received = body.received();
        Caller caller = visit == null ? null : visit.authenticate(received);
        if (visit != null && loop.multiRegion.handles(request)) {
            if (caller.principal().account().isTenant()) {
                throw ApiError.validation(Tenant.NO_GLOBAL_TABLES);
            }
            return loop.multiRegion.handle(request, operation, received).toCompletableFuture();
        }
        ContentCoding coding = ContentCoding.named(request.getHeader(HttpHeaders.CONTENT_ENCODING));
        if (coding == null) {
            throw ApiError.serialization("The content encoding of the request is not supported");
        }
        byte[] bytes = body.unwrap(received, coding, loop.buffer.compression());
        if (entry == null) {
            throw Dispatcher.unknownOperation(request.getHeader(ApiExchanges.TARGET), bytes);
        }
        return loop.largeRequests
                .start(bytes.length, () -> dispatch(caller, entry, bytes))
                .toCompletableFuture();
    }

    private CompletionStage<Operation.ResponseBody> dispatch(Caller caller, Operations.Entry entry, byte[] bytes) {
        call = loop.dispatcher.read(caller, entry, bytes, body.memory());
        admission = loop.dispatcher.requireAdmission(call, this, timeline);
        parsed = CompletedRequest.Received.of(operation, requestId, call, request::getHeader);
        call.setInvocation(Invocation.of(request::getHeader));
        return visit.permit(call, entry)
                .thenCompose(permitted -> entry.operation().handle(call));
    }

    private void finish(Operation.ResponseBody response, Throwable failure) {
        timeline.enter(Phase.RESPONSE);
        ContentCoding.Preference accepted = ResponseSender.acceptedBy(request);
        if (failure == null && admission != null && admission.readBytes() > INLINE_READ_MAX_BYTES) {
            respondFromWorker(response, null, accepted);
        } else if (failure instanceof RequestBody.TooLargeException) {
            end(this::rejectAsTooLarge, false);
        } else {
            ApiError error = failure == null ? null : Dispatcher.toError(failure, operation, requestId);
            if (error != null && admission != null && admission.wasEvicted()) {
                rejectLater(error, accepted);
            } else {
                respond(response, error, accepted);
            }
        }
    }

    /**
     * The size of a response is unknown until it is written: the JSON of numbers can be forty times that of an item.
     */
    private void respond(Operation.ResponseBody response, ApiError error, ContentCoding.Preference accepted) {
        ApiError sent;
        try {
            sent = write(response, error, accepted);
        } catch (ResponseBuffer.TooLongException tooLong) {
            respondFromWorker(response, error, accepted);
            return;
        }
        end(() -> send(sent), error == null);
    }

    private void respondFromWorker(Operation.ResponseBody response, ApiError error, ContentCoding.Preference accepted) {
        buffer = new ResponseBuffer(false);
        loop.writers
                .executeBlocking(() -> write(response, error, accepted), false)
                .onComplete(sent -> end(() -> send(sent), error == null), broken -> finish(null, broken))
                .onComplete(sent -> buffer.close());
    }

    private void end(Runnable response, boolean hasSucceeded) {
        loop.operationEnds();
        try {
            response.run();
        } finally {
            if (admission != null) {
                admission.end(hasSucceeded, loop.releases);
            }
        }
    }

    /** Frees the request at once. The delay keeps a client that retries immediately from using the member. */
    private void rejectLater(ApiError error, ContentCoding.Preference accepted) {
        loop.operationEnds();
        timeline.enter(Phase.ADMISSION);
        String table = call.table();
        visit.audit(call, requestId, error);
        call = null;
        admission = null;
        body.memory().release();
        long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        loop.context.owner().setTimer(Math.max(1, Admission.WAIT_MAX_MILLIS - waitedMillis), timer -> {
            write(null, error, accepted);
            deliver(error, table);
        });
    }

    private void rejectAsTooLarge() {
        body.memory().release();
        loop.sendTooLarge(request);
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
        int responseBytes = buffer.length();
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
            connection.releaseWhenSent(
                    body.memory(), loop.sender.send(request, requestId, status, buffer, connection.monitor()));
        }
        buffer.clear();
        long now = System.nanoTime();
        connection.operationEnds(now);
        loop.observer.responded(operation, table, result, timeline.end());
        if (parsed != null) {
            loop.observer.completed(parsed.complete(table, result, responseBytes));
        }
    }

    /** Writes the error, or the result if there is none. Returns the error that the client gets, or null. */
    private ApiError write(Operation.ResponseBody response, ApiError error, ContentCoding.Preference accepted) {
        ApiError sent = error;
        try {
            buffer.write(error == null ? response : out -> Dispatcher.write(out, error, operation), body.memory());
        } catch (ResponseBuffer.TooLongException tooLong) {
            throw tooLong;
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
}
