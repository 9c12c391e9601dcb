package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import dev.tepui.storage.wire.http.TransferMonitor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the Lambda Runtime API over plain HTTP, because runtime interface clients support no TLS. All state is
 * confined to one event loop. Paths contain tokens, so they are never logged.
 */
public final class RuntimeApiServer extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(RuntimeApiServer.class);

    /** The limit on connections that have presented a token. An instance needs one. */
    static final int CONNECTIONS_MAX = 1_000;

    /** The limit on the other connections. The oldest is closed first, so they cannot lock instances out. */
    static final int UNAUTHENTICATED_MAX = 128;

    private static final long UNAUTHENTICATED_MILLIS = 10_000;

    /** Clients send the stack trace of an error in a header of up to 1 MiB. */
    private static final int HEADERS_MAX_BYTES = (1024 + 16) * 1024;

    /** The limit on all responses that are being read or forwarded. */
    private static final long BUFFERED_MAX_BYTES = 32L * LambdaResponse.BODY_MAX_BYTES;

    /** The time for which a request body or an event may make no progress. */
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(30);

    private static final long SWEEP_MILLIS = 1_000;
    private static final Duration DRAIN = Duration.ofSeconds(2);

    /**
     * The dependencies of the server.
     *
     * @param epochMillis the wall clock, for the deadlines of invocations
     */
    public record Parts(
            FunctionDispatcher dispatcher, FunctionTokens tokens, String region, LongSupplier epochMillis) {}

    private final Parts parts;
    private final HttpServerOptions options;
    private final Duration transferTimeout;
    private final Map<HttpConnection, RuntimeConnection> authenticated = new HashMap<>();

    /** The time at which each connection was opened, oldest first. */
    private final SequencedMap<HttpConnection, Long> unauthenticated = new LinkedHashMap<>();

    /** The responses that count towards {@link #bufferedBytes}, oldest first. */
    private final Set<ResponseReader> buffering = new LinkedHashSet<>();

    private volatile HttpServer server;
    private long bufferedBytes;
    private boolean isDraining;

    /** Creates the server, which listens once it is deployed. */
    public RuntimeApiServer(Parts parts, String host, int port) {
        this(parts, host, port, TRANSFER_TIMEOUT);
    }

    RuntimeApiServer(Parts parts, String host, int port, Duration transferTimeout) {
        this.parts = parts;
        this.transferTimeout = transferTimeout;
        options = new HttpServerOptions()
                .setHost(host)
                .setPort(port)
                .setTcpNoDelay(true)
                .setMaxHeaderSize(HEADERS_MAX_BYTES)
                .setHandle100ContinueAutomatically(true)
                .setHttp2ClearTextEnabled(false);
    }

    @Override
    public Future<?> start() {
        // Not a PeriodicTask: only this event loop may access the connections.
        vertx.setPeriodic(SWEEP_MILLIS, id -> sweep());
        server = vertx.createHttpServer(options)
                .connectionHandler(this::accept)
                .requestHandler(this::handle)
                .exceptionHandler(RuntimeApiServer::logBroken);
        return server.listen();
    }

    int port() {
        return server.actualPort();
    }

    /** Stops listening and moves the waiting instances to other members. Invocations in progress continue. */
    public CompletionStage<Void> drain() {
        Promise<Void> drained = Promise.promise();
        context.runOnContext(turn -> {
            isDraining = true;
            List.copyOf(authenticated.values()).forEach(RuntimeConnection::release);
            server.shutdown(DRAIN).onComplete(drained);
        });
        return drained.future().toCompletionStage();
    }

    private void accept(HttpConnection connection) {
        if (!TcpKeepAlive.enable(connection)) {
            LOG.debug("cannot set the TCP keepalive intervals of a Runtime API connection");
        }
        connection.exceptionHandler(RuntimeApiServer::logBroken).closeHandler(closed -> {
            unauthenticated.remove(connection);
            RuntimeConnection state = authenticated.remove(connection);
            if (state != null) {
                state.onClosed();
            }
        });
        unauthenticated.put(connection, System.nanoTime());
        if (unauthenticated.size() > UNAUTHENTICATED_MAX) {
            unauthenticated.pollFirstEntry().getKey().close();
        }
    }

    private static void logBroken(Throwable failure) {
        LOG.debug(
                "a Runtime API connection failed exception={}",
                failure.getClass().getName());
    }

    private void sweep() {
        long now = System.nanoTime();
        long openedBefore = now - Duration.ofMillis(UNAUTHENTICATED_MILLIS).toNanos();
        while (!unauthenticated.isEmpty() && unauthenticated.firstEntry().getValue() - openedBefore < 0) {
            unauthenticated.pollFirstEntry().getKey().close();
        }
        for (RuntimeConnection connection : List.copyOf(authenticated.values())) {
            connection.reauthorize();
            connection.abortIfTimedOut(now, transferTimeout.toNanos());
        }
    }

    private void handle(HttpServerRequest request) {
        RuntimeRequest parsed = RuntimeRequest.parse(request.method().name(), request.path());
        String function = parts.tokens().authenticate(parsed.token());
        if (function == null) {
            RuntimeResponses.deny(request);
            return;
        }
        RuntimeConnection connection = admit(request.connection());
        if (connection == null) {
            String message = "This member already serves " + CONNECTIONS_MAX + " function instances.";
            RuntimeResponses.reject(request, 429, "TooManyRequests", message);
            return;
        }
        connection.track(request.end());
        if (parsed.operation() != RuntimeRequest.Operation.RESPONSE) {
            connection.endInvocation();
        }
        switch (parsed.operation()) {
            case NEXT -> {
                connection.awaitEvent(request, function, parsed.token());
                if (isDraining) {
                    connection.release();
                }
            }
            case RESPONSE -> new ResponseReader(request, parsed.requestId(), connection).read();
            case ERROR -> reportError(request, parsed.requestId());
            case INIT_ERROR -> {
                LOG.warn(
                        "a function instance failed to initialize; see its log secret={}",
                        FunctionTokens.secretOf(function));
                request.end().onSuccess(read -> RuntimeResponses.accepted(request));
            }
            default -> RuntimeResponses.reject(request, 404, "NotFound", "The Runtime API has no such operation.");
        }
    }

    /** Returns null if there are too many connections. */
    private RuntimeConnection admit(HttpConnection connection) {
        if (authenticated.size() < CONNECTIONS_MAX && unauthenticated.remove(connection) != null) {
            authenticated.put(connection, new RuntimeConnection(parts, context, new TransferMonitor(connection)));
        }
        return authenticated.get(connection);
    }

    /** Discards the body: an error message may contain item data, and the function has logged it. */
    private void reportError(HttpServerRequest request, String requestId) {
        parts.dispatcher().instances().report(new Result(requestId, Result.Kind.THREW));
        request.end().onSuccess(read -> RuntimeResponses.accepted(request));
    }

    /** Returns whether more bytes may be buffered, after it has aborted as many stalled responses as necessary. */
    private boolean makeRoom(int bytes) {
        if (bufferedBytes + bytes > BUFFERED_MAX_BYTES) {
            for (ResponseReader reader : List.copyOf(buffering)) {
                if (bufferedBytes + bytes > BUFFERED_MAX_BYTES) {
                    reader.abortIfStalled();
                }
            }
        }
        return bufferedBytes + bytes <= BUFFERED_MAX_BYTES;
    }

    /** Reads the beginning of a handler's response within the memory limit, and reports it. */
    private final class ResponseReader {
        private final HttpServerRequest request;
        private final String requestId;
        private final RuntimeConnection connection;
        private final Buffer body = Buffer.buffer();
        private boolean isRejected;

        ResponseReader(HttpServerRequest request, String requestId, RuntimeConnection connection) {
            this.request = request;
            this.requestId = requestId;
            this.connection = connection;
        }

        void read() {
            buffering.add(this);
            request.handler(this::append)
                    .end()
                    .compose(read -> isRejected ? Future.<Void>succeededFuture() : report())
                    .onComplete(done -> release());
        }

        void abortIfStalled() {
            if (body.length() > 0 && !request.isEnded() && connection.monitor().abortIfStalled()) {
                isRejected = true;
                release();
            }
        }

        private void release() {
            if (buffering.remove(this)) {
                bufferedBytes -= body.length();
            }
        }

        private void append(Buffer part) {
            int length = Math.min(part.length(), LambdaResponse.BODY_MAX_BYTES - body.length());
            connection.monitor().recordBytes(part.length());
            if (!isRejected && !makeRoom(length)) {
                isRejected = true;
                RuntimeResponses.reject(request, 429, "TooManyRequests", "Too many large responses are in flight.");
            }
            if (!isRejected) {
                bufferedBytes += length;
                body.appendBuffer(part, 0, length);
            }
        }

        private Future<Void> report() {
            connection.endInvocation();
            CompletionStage<Void> reported =
                    parts.dispatcher().instances().report(new Result(requestId, Result.Kind.RETURNED, body.getBytes()));
            RuntimeResponses.accepted(request);
            return Future.fromCompletionStage(reported, context);
        }
    }
}
