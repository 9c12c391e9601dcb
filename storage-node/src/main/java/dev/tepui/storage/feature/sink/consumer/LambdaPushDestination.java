package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.lambda.LambdaRecords;
import dev.tepui.storage.feature.sink.lambda.LambdaResponse;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.task.AsyncSemaphore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** Posts changes to a URL as Lambda events, and reads the response as the result of a function. */
final class LambdaPushDestination implements Destination {
    /** The path of Lambda's Runtime Interface Emulator, which serves one invocation at a time. */
    private static final String EMULATOR_PATH = "/2015-03-31/functions/function/invocations";

    private final HttpSender sender;
    private final StreamSink sink;
    private final LambdaRecords records;
    private final String url;
    private final AsyncSemaphore emulator = new AsyncSemaphore(1, Runnable::run);

    LambdaPushDestination(HttpSender sender, StreamSink sink, LambdaRecords records, String url) {
        this.sender = sender;
        this.sink = sink;
        this.records = records;
        this.url = url;
    }

    @Override
    public CompletionStage<SendOutcome> send(Leadership from, List<Change> changes) {
        Post post = new Post(
                url,
                "application/json",
                records.event(from.group(), changes),
                sink.endpoint().timeoutSeconds() * 1_000L,
                HttpCredentials.NONE,
                LambdaResponse.BODY_MAX_BYTES);
        if (!url.endsWith(EMULATOR_PATH)) {
            return send(post, changes);
        }
        return emulator.submit(
                () -> from.isHeld() ? send(post, changes) : CompletableFuture.completedFuture(Lane.NOT_LEADER));
    }

    private CompletionStage<SendOutcome> send(Post post, List<Change> changes) {
        return sender.send(
                        post,
                        sink.endpoint().credentialsSecretName(),
                        response -> LambdaResponse.outcome(
                                response.body().array(),
                                response.functionError(),
                                changes,
                                sink.retryPolicy().reportsItemFailures()),
                        LambdaPushDestination::classify)
                .thenApply(HttpOutcomes::forFunction);
    }

    private static SendOutcome classify(Throwable failure) {
        SendOutcome.Unavailable unavailable = HttpOutcomes.of(failure);
        return failure instanceof TimeoutException || failure.getCause() instanceof TimeoutException
                ? new SendOutcome.FunctionError(unavailable.reason())
                : unavailable;
    }
}
