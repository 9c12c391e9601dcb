package dev.tepui.storage.api.access.sts;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Principal;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps a chain of sessions from outliving its {@linkplain SessionOrigin origin} by more than one session. Thread-safe.
 * Non-blocking.
 */
record SessionChains(
        Supplier<AccessSettings> settings,
        SessionCredentials credentials,
        IdentityTokenVerifier tokens,
        TokenRevocations revocations) {
    /** The origin and the expiry time of a session. */
    record Term(SessionOrigin origin, long expiresMillis) {}

    /**
     * Decides the term of a session that an authenticated signer starts. If the origin cannot be checked, as after its
     * token has expired, the session ends with the signer's. Throws or fails with {@link StsException} if the origin
     * has been revoked.
     *
     * @param sessionToken the signer's; null if it has signed with an access key
     */
    CompletionStage<Term> extend(Principal signer, String sessionToken, long wantedMillis) {
        if (sessionToken == null) {
            return completedFuture(
                    new Term(key(signer.accessKeyId()).orElseThrow(SessionChains::revoked), wantedMillis));
        }
        Term parent = credentials.termOf(sessionToken).orElseThrow(SessionChains::revoked);
        Term full = new Term(parent.origin(), wantedMillis);
        return switch (parent.origin()) {
            case SessionOrigin.Key origin ->
                completedFuture(key(origin.id())
                        .filter(origin::equals)
                        .map(current -> full)
                        .orElseThrow(SessionChains::revoked));
            case SessionOrigin.Token(String token)
            when tokens.isValid(token) ->
                revocations.isRevoked(token).thenApply(isRevoked -> {
                    if (isRevoked) {
                        throw revoked();
                    }
                    return full;
                });
            default -> completedFuture(new Term(SessionOrigin.UNKNOWN, Math.min(wantedMillis, parent.expiresMillis())));
        };
    }

    private Optional<SessionOrigin.Key> key(String id) {
        return settings.get().keys().stream()
                .filter(key -> key.id().equals(id))
                .findFirst()
                .map(SessionOrigin::of);
    }

    private static StsException revoked() {
        return new StsException(
                Code.ACCESS_DENIED,
                "The session cannot start another, because the access key or ServiceAccount token that began its chain"
                        + " has been revoked. Authenticate again with valid credentials");
    }
}
