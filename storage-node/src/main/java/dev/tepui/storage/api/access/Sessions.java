package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Principal;
import java.util.Optional;

/** Resolves the session tokens of temporary credentials. Thread-safe. Non-blocking. */
@FunctionalInterface
public interface Sessions {
    /** Recognizes no session. */
    Sessions NONE = (accessKeyId, token) -> Optional.empty();

    /**
     * The session behind a set of temporary credentials.
     *
     * @param secret the secret key that signs the session's requests
     * @param expiresMillis the expiry time in epoch milliseconds
     */
    record Session(String secret, Principal principal, long expiresMillis) {
        @Override
        public String toString() {
            return "Session[" + principal.arn() + "]";
        }
    }

    /**
     * The session of a token, even if it has expired; empty if the token is invalid or belongs to another access key
     * ID.
     */
    Optional<Session> open(String accessKeyId, String token);
}
