package dev.tepui.storage.api.access.login;

import dev.tepui.storage.api.access.login.LoginException.Code;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Issuer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks tokens that Kubernetes has given to ServiceAccounts, without asking it: with the public keys of its issuer.
 * Safe for any thread.
 */
final class IdentityTokens {
    private static final int TOKEN_MAX_CHARACTERS = 20_000;
    private static final String SUBJECT = "system:serviceaccount:";
    private static final long MILLIS = 1_000;

    /** A token may be used the moment it is made, where another clock is a little behind. */
    private static final long AHEAD_SECONDS = 60;

    /** Whose a good token is. */
    record Bearer(String namespace, String serviceAccount, String issuer, String audience) {
        String subject() {
            return SUBJECT + namespace + ":" + serviceAccount;
        }
    }

    private final Supplier<AccessSettings> settings;
    private final LongSupplier epochMillis;

    /** By the text of the key set, of which there are few. */
    private final Map<String, IssuerKeys> keys = new ConcurrentHashMap<>();

    IdentityTokens(Supplier<AccessSettings> settings, LongSupplier epochMillis) {
        this.settings = settings;
        this.epochMillis = epochMillis;
    }

    /**
     * Throws {@link LoginException} for everything but a token that is good now, for this pool. Ignores surrounding
     * white space, such as the newline at the end of a token file.
     */
    Bearer check(String token) {
        String[] parts = token.length() > TOKEN_MAX_CHARACTERS
                ? new String[0]
                : token.strip().split("\\.", -1);
        if (parts.length != 3) {
            throw invalid("The ID Token provided is not a valid JWT. (You may see this error if you sent an Access"
                    + " Token)");
        }
        JsonObject header = object(parts[0]);
        JsonObject claims = object(parts[1]);
        Issuer issuer = issuerOf(claims);
        checkSignature(issuer, header, parts);
        checkTime(claims);
        return bearer(claims, issuer);
    }

    private static LoginException invalid(String message) {
        return new LoginException(Code.INVALID_IDENTITY_TOKEN, message);
    }

    private static byte[] decode(String part) {
        try {
            return Base64.getUrlDecoder().decode(part);
        } catch (IllegalArgumentException notBase64) {
            throw invalid("The ID Token provided is not a valid JWT.");
        }
    }

    private static JsonObject object(String part) {
        try {
            return new JsonObject(new String(decode(part), StandardCharsets.UTF_8));
        } catch (DecodeException notJson) {
            throw invalid("The ID Token provided is not a valid JWT.");
        }
    }

    /** The issuer and its audience decide together: most tokens of an issuer are meant for others than pools. */
    private Issuer issuerOf(JsonObject claims) {
        Object name = claims.getValue("iss");
        List<Issuer> known = settings.get().issuers().stream()
                .filter(issuer -> issuer.issuer().equals(name))
                .toList();
        if (known.isEmpty()) {
            throw invalid("No OpenIDConnect provider found in your account for " + name);
        }
        List<?> audiences = claims.getValue("aud") instanceof JsonArray several
                ? several.getList()
                : Collections.singletonList(claims.getValue("aud"));
        return known.stream()
                .filter(issuer -> audiences.contains(issuer.audience()))
                .findFirst()
                .orElseThrow(() -> invalid("Incorrect token audience: this pool takes tokens for "
                        + known.get(0).audience()));
    }

    private void checkSignature(Issuer issuer, JsonObject header, String[] parts) {
        IssuerKeys issuerKeys = keys.computeIfAbsent(issuer.keys(), IssuerKeys::parse);
        if (keys.size() > settings.get().issuers().size()) {
            keys.keySet()
                    .retainAll(
                            settings.get().issuers().stream().map(Issuer::keys).toList());
        }
        Object keyId = header.getValue("kid");
        if (!(keyId instanceof String id) || !issuerKeys.knows(id)) {
            // New keys of the issuer are on their way to this node: the same token will do.
            throw new LoginException(
                    Code.IDP_COMMUNICATION_ERROR, "The issuer's key of this token is not known here yet: try again");
        }
        if (!issuerKeys.supports(id)) {
            throw invalid("The issuer's key " + id + " is not supported. Use RS256 with at least 2048 bits, ES256,"
                    + " ES384 or ES512");
        }
        byte[] signed = (parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII);
        if (!issuerKeys.verifies(id, String.valueOf(header.getValue("alg")), signed, decode(parts[2]))) {
            throw invalid("The signature of the ID Token is not valid");
        }
    }

    private void checkTime(JsonObject claims) {
        long now = Math.floorDiv(epochMillis.getAsLong(), MILLIS);
        if (!(claims.getValue("exp") instanceof Number expires)) {
            throw invalid("The ID Token does not say when it expires");
        }
        if (now >= expires.longValue()) {
            throw new LoginException(
                    Code.EXPIRED_TOKEN,
                    "Token expired: current date/time " + now + " must be before the expiration date/time "
                            + expires.longValue());
        }
        if (claims.getValue("nbf") instanceof Number from && from.longValue() > now + AHEAD_SECONDS) {
            throw invalid("The ID Token is not valid yet");
        }
    }

    /** The subject and the claim of Kubernetes must name the same ServiceAccount. */
    private static Bearer bearer(JsonObject claims, Issuer issuer) {
        if (claims.getValue("kubernetes.io") instanceof JsonObject kubernetes
                && kubernetes.getValue("namespace") instanceof String namespace
                && kubernetes.getValue("serviceaccount") instanceof JsonObject account
                && account.getValue("name") instanceof String name) {
            Bearer bearer = new Bearer(namespace, name, issuer.issuer(), issuer.audience());
            if (bearer.subject().equals(claims.getValue("sub"))) {
                return bearer;
            }
        }
        throw invalid("The ID Token is not that of a ServiceAccount");
    }
}
