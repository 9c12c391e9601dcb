package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import dev.tepui.storage.wire.http.TransferMonitor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The long poll and the current invocation of one connection to the Runtime API. Confined to the event loop. */
final class RuntimeConnection {
    /**
     * The user agents of AWS's clients for Java, Node.js, Python and C++. They keep one libcurl connection for the life
     * of the process, so a closed connection means that the handler is dead. Other clients close connections while the
     * handler runs, and a retry would then overlap with it.
     */
    private static final Pattern KEEPS_CONNECTION = Pattern.compile("aws-lambda-(java|nodejs|python)/|AWS_Lambda_Cpp/");

    private static final byte[] NO_RECORDS = "{\"Records\":[]}".getBytes(StandardCharsets.UTF_8);
    private static final long NO_RECORDS_TIMEOUT_MILLIS = 10_000;

    private final RuntimeApiServer.Parts parts;
    private final FunctionInstances instances;
    private final Context context;
    private final TransferMonitor monitor;

    /** Null unless the client is waiting for an event. */
    private Poll poll;

    /** The request ID of the event that was sent last; null once the client has made another request. */
    private String current;

    private boolean closeMeansExit;

    /** The number of request bodies and events in transit. A long poll and a running handler have none. */
    private int transfers;

    /** The timeout of the event in transit. */
    private long eventTimeoutNanos = Long.MAX_VALUE;

    RuntimeConnection(RuntimeApiServer.Parts parts, Context context, TransferMonitor monitor) {
        this.parts = parts;
        this.instances = parts.dispatcher().instances();
        this.context = context;
        this.monitor = monitor;
    }

    TransferMonitor monitor() {
        return monitor;
    }

    /** Monitors a request body or an event until it is complete or has failed. */
    void track(Future<Void> transfer) {
        transfers++;
        monitor.recordProgress(System.nanoTime());
        transfer.onComplete(done -> {
            transfers--;
            monitor.recordProgress(System.nanoTime());
        });
    }

    /**
     * Aborts a transfer that has made no progress for the given time. An event is aborted earlier if its invocation has
     * timed out, because the sink then builds another, and the unread events would accumulate.
     */
    void abortIfTimedOut(long nowNanos, long timeoutNanos) {
        if (transfers > 0 && monitor.poll(nowNanos) > Math.min(timeoutNanos, eventTimeoutNanos)) {
            monitor.abortIfStalled();
        }
    }

    /** Records that the client has sent a request, so it is no longer running a handler. */
    void endInvocation() {
        if (current != null) {
            instances.removeBusy(current);
            current = null;
        }
    }

    /** Responds when a batch is available, however long that takes. */
    void awaitEvent(HttpServerRequest request, String function, String token) {
        String userAgent = request.getHeader("User-Agent");
        closeMeansExit =
                userAgent != null && KEEPS_CONNECTION.matcher(userAgent).lookingAt();
        poll = new Poll(request, function, token);
        instances.addIdle(function, poll);
    }

    /** Denies the long poll if its token has been rotated or its sink removed. */
    void reauthorize() {
        if (poll != null && !poll.function.equals(parts.tokens().authenticate(poll.token))) {
            RuntimeResponses.deny(endPoll());
        }
    }

    /**
     * Moves the client to another member, because this one is stopping. Clients exit if a long poll fails, and follow
     * no redirect. An event without records is the only response after which they connect again.
     */
    void release() {
        closeMeansExit = false;
        if (poll != null) {
            HttpServerRequest request = endPoll();
            String arn = FunctionDestinations.arn(parts.region(), "reconnect");
            Claimed empty =
                    new Claimed(UUID.randomUUID().toString(), arn, NO_RECORDS_TIMEOUT_MILLIS, NO_RECORDS, false);
            request.response().putHeader("Connection", "close");
            RuntimeResponses.event(request, empty, parts.epochMillis().getAsLong(), monitor);
        }
    }

    /** Records that the connection is closed. */
    void onClosed() {
        if (poll != null) {
            endPoll();
        }
        if (current != null && closeMeansExit) {
            instances.report(new Result(current, Result.Kind.EXITED));
        }
    }

    private HttpServerRequest endPoll() {
        Poll ended = poll;
        poll = null;
        instances.removeIdle(ended.function, ended);
        return ended.request;
    }

    private void send(Poll claimedFor, Claimed invocation) {
        reauthorize();
        Result notStarted = new Result(invocation.requestId(), Result.Kind.NOT_STARTED);
        if (poll != claimedFor) {
            instances.report(notStarted);
            return;
        }
        eventTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(invocation.timeoutMillis());
        track(RuntimeResponses.event(endPoll(), invocation, parts.epochMillis().getAsLong(), monitor)
                .onComplete(done -> eventTimeoutNanos = Long.MAX_VALUE)
                .onSuccess(sent -> current = invocation.requestId())
                .onFailure(closed -> instances.report(notStarted)));
    }

    private final class Poll implements FunctionInstances.Instance {
        private final HttpServerRequest request;
        private final String function;
        private final String token;

        Poll(HttpServerRequest request, String function, String token) {
            this.request = request;
            this.function = function;
            this.token = token;
        }

        @Override
        public void start(Claimed invocation) {
            context.runOnContext(turn -> send(this, invocation));
        }
    }
}
