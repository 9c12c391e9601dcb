package dev.tepui.operator.desired;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file {@code access.json}, from which members read their client authentication settings. Members ignore unknown
 * fields.
 *
 * @param authentication the mode from the pool's spec
 * @param keys the access keys that clients get from Secrets
 * @param sessionKeys the keys from which session credentials are derived; all are valid, and new sessions use the first
 * @param issuers the issuers of ServiceAccount tokens
 * @param tenantKeys separate, because an earlier release would take them for the owner's keys
 * @param audiences the token audiences that only this pool accepts, from every issuer
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccessFile(
        String authentication,
        List<Key> keys,
        List<SessionKey> sessionKeys,
        List<Issuer> issuers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Key> tenantKeys,
        List<String> audiences) {
    /** The settings of a pool that has no access file yet. */
    public static final AccessFile NONE = new AccessFile(null, null, null, null, null, null);

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Treats absent lists as empty. */
    public AccessFile {
        keys = keys == null ? List.of() : List.copyOf(keys);
        sessionKeys = sessionKeys == null ? List.of() : List.copyOf(sessionKeys);
        issuers = issuers == null ? List.of() : List.copyOf(issuers);
        tenantKeys = tenantKeys == null ? List.of() : List.copyOf(tenantKeys);
        audiences = audiences == null ? List.of() : List.copyOf(audiences);
    }

    public List<Key> allKeys() {
        return Stream.concat(keys.stream(), tenantKeys.stream()).toList();
    }

    /**
     * An access key with which clients sign requests.
     *
     * @param namespace the namespace of the key's ServiceAccount; null for the pool's own key, which has all
     *     permissions
     * @param serviceAccount the name of the ServiceAccount; null for the pool's own key
     * @param source the UID of the Secret that holds the key; used only by the operator
     * @param account the ID of a tenant's account; null for the owner
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Key(
            String id, String secret, String namespace, String serviceAccount, String source, String account) {
        /** Omits the secret, because this text may be logged. */
        @Override
        public String toString() {
            return "Key[" + id + "]";
        }
    }

    /**
     * A key of the pool from which session credentials are derived.
     *
     * @param key 32 bytes in Base64
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record SessionKey(int number, String key) {
        /** Omits the key, because this text may be logged. */
        @Override
        public String toString() {
            return "SessionKey[" + number + "]";
        }
    }

    /**
     * An issuer of ServiceAccount tokens.
     *
     * @param audience the audience that every pool accepts
     * @param keys the issuer's JSON Web Key Set
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Issuer(String issuer, String audience, JsonNode keys) {}

    /** Parses the file. Returns empty if the text is invalid. */
    public static Optional<AccessFile> read(String json) {
        try {
            return Optional.ofNullable(JSON.readValue(json, AccessFile.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Serializes the file. Equal settings always produce the same text. */
    public String json() {
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the access settings", e);
        }
    }
}
