package dev.tepui.storage.api.request;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.task.Timeline;
import java.util.function.UnaryOperator;

/**
 * A parsed request whose response has been handed to the network.
 *
 * @param table see {@link RequestObserver#responded}
 * @param requestBytes the size of its JSON
 * @param headers returns an HTTP header by name, or null
 */
public record CompletedRequest(
        String operation,
        String table,
        String result,
        String requestId,
        Caller caller,
        int requestBytes,
        int responseBytes,
        Timeline timeline,
        UnaryOperator<String> headers) {
    /** The part that is known before the response. It does not retain the body. */
    public record Received(
            String operation,
            String requestId,
            Caller caller,
            int requestBytes,
            Timeline timeline,
            UnaryOperator<String> headers) {
        public static Received of(String operation, String requestId, Call call, UnaryOperator<String> headers) {
            return new Received(operation, requestId, call.caller(), call.body().length, call.timeline(), headers);
        }

        public CompletedRequest complete(String table, String result, int responseBytes) {
            return new CompletedRequest(
                    operation, table, result, requestId, caller, requestBytes, responseBytes, timeline, headers);
        }
    }
}
