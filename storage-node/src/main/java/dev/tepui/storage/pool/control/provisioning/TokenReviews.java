package dev.tepui.storage.pool.control.provisioning;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks Kubernetes whether a ServiceAccount token is still valid. Thread-safe and non-blocking. */
@FunctionalInterface
public interface TokenReviews {
    /** For a pool without Kubernetes, where only the signature and the expiry of a token count. */
    TokenReviews NONE = token -> CompletableFuture.completedFuture(true);

    /** False if Kubernetes rejects the token, as after its pod is deleted. Fails if Kubernetes cannot be asked. */
    CompletionStage<Boolean> isValid(String token);
}
