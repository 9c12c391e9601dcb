package dev.tepui.storage.api.http;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.LargeRequestLane;
import dev.tepui.storage.api.connection.TicketReleases;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestObserver;
import io.vertx.core.Context;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpServerRequest;

/** What the requests of one event loop share. Only that loop uses it, unless a method is marked as thread-safe. */
final class LoopResources {
    /** The operation in the metrics and logs of a request that names none. */
    static final String UNKNOWN = "Unknown";

    private static final String TOO_LARGE = "RequestEntityTooLarge";
    private static final int TOO_LARGE_STATUS = 413;

    final Dispatcher dispatcher;
    final RequestObserver observer;
    final MultiRegionEndpoint multiRegion;
    final ResponseSender sender;

    /** Holds each response that is written on the loop. */
    final ResponseBuffer buffer = new ResponseBuffer(true);

    Context context;
    TicketReleases releases;
    WorkerExecutor writers;
    LargeRequestLane largeRequests;

    private final ApiServerConfig config;
    private volatile int inFlight;

    LoopResources(ApiServer.Parts parts) {
        config = parts.config();
        dispatcher = parts.dispatcher();
        observer = parts.observer();
        multiRegion = parts.multiRegion();
        sender = new ResponseSender(parts.access()::epochMillis);
    }

    void on(Context eventLoop) {
        context = eventLoop;
        releases = new TicketReleases(eventLoop.owner());
        largeRequests = new LargeRequestLane(eventLoop.owner(), config);
        writers = eventLoop.owner().createSharedWorkerExecutor("response-writer", config.eventLoops());
    }

    void operationBegins() {
        inFlight++;
    }

    void operationEnds() {
        inFlight--;
    }

    /** The number of operations in flight. Thread-safe. */
    int inFlight() {
        return inFlight;
    }

    boolean hasTooManyInFlight() {
        return inFlight > config.inFlightMax();
    }

    /** DynamoDB's response has no body. */
    void sendTooLarge(HttpServerRequest request) {
        request.response().setChunked(true);
        sender.sendNothing(request, TOO_LARGE_STATUS);
        observer.responded(UNKNOWN, null, TOO_LARGE, 0);
    }
}
