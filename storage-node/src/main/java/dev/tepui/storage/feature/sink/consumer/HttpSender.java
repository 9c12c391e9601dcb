package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Posts requests with the current content of a Secret, and classifies the results. Thread-safe and non-blocking. */
record HttpSender(Poster poster, ExternalCredentials secrets, PoolTime poolTime) {
    /** Posts a request that any 2xx response accepts. The stage never fails. */
    CompletionStage<SendOutcome> send(Post post, String secretNameOrNull) {
        return send(post, secretNameOrNull, response -> new SendOutcome.Accepted(), HttpOutcomes::of);
    }

    /**
     * Posts a request. The stage never fails.
     *
     * @param onSuccess classifies a 2xx response
     * @param onFailure classifies a failure without a response
     */
    CompletionStage<SendOutcome> send(
            Post post,
            String secretNameOrNull,
            Function<Poster.Response, SendOutcome> onSuccess,
            Function<Throwable, SendOutcome> onFailure) {
        HttpCredentials credentials;
        try {
            credentials = secretNameOrNull == null ? HttpCredentials.NONE : find(secretNameOrNull);
        } catch (IllegalArgumentException unusable) {
            return CompletableFuture.completedFuture(new SendOutcome.Waiting(
                    "cannot use the Secret " + secretNameOrNull + ": " + unusable.getMessage()));
        }
        return poster.post(post.with(credentials)).handle((response, failure) -> {
            if (failure != null) {
                return onFailure.apply(failure);
            }
            long now = poolTime.millisOrZero();
            SendOutcome outcome = secretNameOrNull == null
                    ? HttpOutcomes.of(response, now)
                    : HttpOutcomes.ofAuthenticated(response, now);
            return outcome instanceof SendOutcome.Accepted ? onSuccess.apply(response) : outcome;
        });
    }

    private HttpCredentials find(String secretName) {
        Map<String, String> secret = secrets.find(secretName);
        if (secret == null) {
            throw new IllegalArgumentException("it is not available; create it in the Table's namespace with the label"
                    + " tepui.dev/external-credentials: \"true\"");
        }
        return HttpCredentials.of(secret);
    }
}
