package dev.tepui.storage.model.identity;

import java.util.List;

/**
 * A pool's client authentication settings. The operator writes them to a Secret that every member mounts as a file.
 *
 * @param keys the static access keys, which clients keep in their environment
 * @param sessionKeys the keys from which session credentials are derived; the first is used for new sessions
 * @param issuers the trusted issuers of ServiceAccount tokens
 */
public record AccessSettings(Mode mode, List<StaticKey> keys, List<SessionKey> sessionKeys, List<Issuer> issuers) {
    /** The settings of an unconfigured node: all requests are allowed, and none is checked. */
    public static final AccessSettings OPEN = new AccessSettings(Mode.NONE, List.of(), List.of(), List.of());

    /** How unauthenticated and unauthorized requests are handled. */
    public enum Mode {
        /** Requests are not checked. */
        NONE,
        /** Such requests are counted and reported, but allowed. */
        OBSERVE,
        /** Such requests are rejected. */
        REQUIRED
    }

    /**
     * A static access key that a client reads from a Secret.
     *
     * @param namespace the namespace of the ServiceAccount that it represents; null for a key of the account itself
     * @param serviceAccount the name of that ServiceAccount; null for a key of the account itself
     */
    public record StaticKey(Account account, String id, String secret, String namespace, String serviceAccount) {
        /** A key of the owner's account. */
        public StaticKey(String id, String secret, String namespace, String serviceAccount) {
            this(Account.OWNER, id, secret, namespace, serviceAccount);
        }

        @Override
        public String toString() {
            return "StaticKey[" + id + "]";
        }
    }

    /**
     * A key from which the pool derives session credentials. {@code number} distinguishes it from earlier and later
     * keys.
     */
    public record SessionKey(int number, byte[] key) {
        @Override
        public String toString() {
            return "SessionKey[" + number + "]";
        }
    }

    /**
     * An OIDC issuer of ServiceAccount tokens. It has one entry for each audience that the pool accepts.
     *
     * @param issuer the claim {@code iss}
     * @param audience the claim {@code aud} that tokens for this pool have
     * @param keys its public keys, as the JSON Web Key Set that it publishes
     */
    public record Issuer(String issuer, String audience, String keys) {}

    /** A short summary. */
    @Override
    public String toString() {
        return "authentication " + mode + ", " + keys.size() + " keys";
    }

    /** Makes defensive copies. */
    public AccessSettings {
        keys = List.copyOf(keys);
        sessionKeys = List.copyOf(sessionKeys);
        issuers = List.copyOf(issuers);
    }
}
