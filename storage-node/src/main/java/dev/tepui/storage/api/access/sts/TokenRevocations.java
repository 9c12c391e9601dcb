package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.pool.control.provisioning.TokenReviews;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects whether a correctly signed token has been revoked by the deletion of its pod or ServiceAccount. While
 * Kubernetes is unreachable, a token is accepted unless its last review on this member rejected it, because
 * authentication must not depend on the control plane. Thread-safe. Non-blocking.
 */
final class TokenRevocations {
    /** How long a review is reused: its client cannot flood the API server, and a retry does not wait again. */
    static final long REUSE_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(TokenRevocations.class);
    /** About 2 MB. The least recently used token is dropped first. */
    private static final int TOKENS_MAX = 10_000;

    private record Review(long beganAtMillis, CompletableFuture<Boolean> isRevoked) {}

    private final TokenReviews reviews;
    private final LongSupplier epochMillis;
    /** Keyed by the hash of the token. Also its own lock. */
    private final SequencedMap<String, Review> latest = new LinkedHashMap<>();

    private final AtomicBoolean isAvailable = new AtomicBoolean(true);

    TokenRevocations(TokenReviews reviews, LongSupplier epochMillis) {
        this.reviews = reviews;
        this.epochMillis = epochMillis;
    }

    /** Never fails. {@code token} must have passed {@link IdentityTokenVerifier#check}. */
    CompletionStage<Boolean> isRevoked(String token) {
        // Without the signature, of which a client can derive other valid spellings.
        String key = Signatures.hash(token.substring(0, token.lastIndexOf('.')).getBytes(StandardCharsets.UTF_8));
        Review review = new Review(epochMillis.getAsLong(), new CompletableFuture<>());
        boolean wasRevoked;
        synchronized (latest) {
            Review last = latest.get(key);
            if (last != null
                    && (!last.isRevoked().isDone()
                            || Math.abs(review.beganAtMillis() - last.beganAtMillis()) < REUSE_MILLIS)) {
                latest.putLast(key, last);
                return last.isRevoked();
            }
            wasRevoked = last != null && last.isRevoked().join();
            latest.putLast(key, review);
            if (latest.size() > TOKENS_MAX) {
                latest.pollFirstEntry();
            }
        }
        CompletableFuture.completedFuture(token).thenCompose(reviews::isValid).whenComplete((isValid, failure) -> {
            logChange(failure);
            review.isRevoked().complete(failure == null ? !isValid : wasRevoked);
        });
        return review.isRevoked();
    }

    private void logChange(Throwable failure) {
        if (failure == null && !isAvailable.getAndSet(true)) {
            LOG.info("token reviews are available again");
        } else if (failure != null && isAvailable.getAndSet(false)) {
            LOG.warn(
                    "token reviews are unavailable, so tokens of deleted pods and ServiceAccounts are accepted until"
                            + " they expire; check the operator's log reason={}",
                    failure.getMessage());
        }
    }
}
