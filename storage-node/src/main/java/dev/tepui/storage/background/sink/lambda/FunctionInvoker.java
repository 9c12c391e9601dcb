package dev.tepui.storage.background.sink.lambda;

import dev.tepui.storage.model.identity.Principal;
import java.util.concurrent.CompletionStage;

/** Invokes a function that is connected to the Runtime API of any member. Thread-safe and non-blocking. */
public interface FunctionInvoker {
    /** The size limit of an event. Source: Lambda's quota for synchronous invocations. */
    int EVENT_MAX_BYTES = 6 * 1024 * 1024;

    /**
     * One invocation.
     *
     * @param secretName the Secret whose token authorizes a function to receive the event
     * @param timeoutMillis the time that the handler has, counted from when it receives the event
     */
    record Invocation(String secretName, String functionArn, byte[] event, long timeoutMillis) {}

    /** The result of an invocation. A reason contains no data from the function. */
    sealed interface Result {}

    /** The handler returned {@code body}; see {@link HandlerResponse#ofResult}. */
    record Returned(byte[] body) implements Result {}

    /** The handler threw, timed out or exited. This is a function error and counts as an attempt. */
    record Failed(String reason) implements Result {}

    /**
     * No function is connected, or the pool lost track of the invocation. The caller retries, and does not count an
     * attempt.
     */
    record Unavailable(String reason) implements Result {}

    /**
     * Waits for an idle instance of the function and passes it the event. Waits for some seconds if none is connected,
     * and for longer while instances are busy. Never completes exceptionally.
     */
    CompletionStage<Result> invoke(Invocation invocation);

    /** Returns the ARN that a handler finds in its context. */
    static String arn(String region, String functionName) {
        return "arn:aws:lambda:" + region + ":" + Principal.ACCOUNT + ":function:" + functionName;
    }
}
