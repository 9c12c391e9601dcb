package dev.tepui.storage.api.connection;

import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Parses and starts large requests on worker threads. That work precedes admission and can take a second, during which
 * an event loop would serve no other table. The request budget bounds the memory of the requests that wait.
 */
public final class LargeRequestLane {

    /** This much PartiQL, the slowest input, occupies a loop for about ten milliseconds. */
    private static final int INLINE_MAX_BYTES = 32 << 10;

    private final WorkerExecutor workers;

    public LargeRequestLane(Vertx vertx, ApiServerConfig config) {
        workers = vertx.createSharedWorkerExecutor("request-parser", config.eventLoops());
    }

    /** Starts a step of a request that processes this many bytes. Call on an event loop. */
    public <T> CompletionStage<T> start(long bytes, Supplier<CompletionStage<T>> request) {
        return bytes <= INLINE_MAX_BYTES
                ? request.get()
                : workers.executeBlocking(request::get, false)
                        .toCompletionStage()
                        .thenCompose(Function.identity());
    }
}
