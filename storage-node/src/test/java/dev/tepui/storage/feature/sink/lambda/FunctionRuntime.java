package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** A function instance that takes its events from a member directly, without the HTTP server of the Runtime API. */
public record FunctionRuntime(
        RuntimeApiServer.Parts member, String secret, Executor thread, UnaryOperator<byte[]> handler) {
    /** Handles one event after another. The handler returns null for an error. */
    public void start() {
        member.dispatcher().instances().addIdle(secret, claimed -> thread.execute(() -> invoke(claimed)));
    }

    private void invoke(Claimed claimed) {
        byte[] response = handler.apply(claimed.event());
        member.dispatcher()
                .instances()
                .report(
                        response == null
                                ? new Result(claimed.requestId(), Result.Kind.THREW)
                                : new Result(claimed.requestId(), Result.Kind.RETURNED, response));
        start();
    }
}
