package dev.tepui.storage.api.access.sts;

import com.nimbusds.jose.Header;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Issuer;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Verifies Kubernetes ServiceAccount tokens offline, with the public keys of their issuer. Thread-safe. */
final class IdentityTokenVerifier {
    private static final int TOKEN_MAX_CHARACTERS = 20_000;
    private static final String SUBJECT = "system:serviceaccount:";
    private static final Pattern BASE64_URL = Pattern.compile("[A-Za-z0-9_-]*={0,2}");
    private static final Pattern UNQUALIFIED = Pattern.compile("tepui\\.dev/[^.]+");
    private static final String MALFORMED = "The ID Token provided is not a valid JWT.";
    private static final long MILLIS = 1_000;

    /** Tolerates clock skew, because a token may be used immediately after it is issued. */
    private static final long AHEAD_SECONDS = 60;

    /** The identity in a valid token. */
    record Bearer(String namespace, String serviceAccount, String issuer, String audience) {
        String subject() {
            return SUBJECT + namespace + ":" + serviceAccount;
        }
    }

    private final Supplier<AccessSettings> settings;
    private final LongSupplier epochMillis;

    /** Keyed by the text of the key set. There are only a few. */
    private final Map<String, IssuerKeys> keys = new ConcurrentHashMap<>();

    IdentityTokenVerifier(Supplier<AccessSettings> settings, LongSupplier epochMillis) {
        this.settings = settings;
        this.epochMillis = epochMillis;
    }

    /**
     * Throws {@link StsException} unless the token is currently valid for this pool. Ignores surrounding white space,
     * such as the newline at the end of a token file.
     */
    Bearer check(String token) {
        String[] parts = token.length() > TOKEN_MAX_CHARACTERS
                ? new String[0]
                : token.strip().split("\\.", -1);
        if (parts.length != 3) {
            throw invalid("The ID Token provided is not a valid JWT. (You may see this error if you sent an Access"
                    + " Token)");
        }
        // The library skips characters that are not Base64.
        if (!Arrays.stream(parts).allMatch(BASE64_URL.asMatchPredicate())) {
            throw invalid(MALFORMED);
        }
        Header header;
        JWTClaimsSet claims;
        try {
            header = Header.parse(new Base64URL(parts[0]));
            claims = JWTClaimsSet.parse(new Base64URL(parts[1]).decodeToString());
        } catch (ParseException | RuntimeException malformed) {
            // The library throws unchecked exceptions for some malformed headers.
            throw invalid(MALFORMED);
        }
        Issuer issuer = issuerOf(claims);
        checkSignature(issuer, header, parts);
        checkTime(claims);
        return bearer(claims, issuer);
    }

    /** Whether {@link #check} accepts the token. */
    boolean isValid(String token) {
        try {
            check(token);
            return true;
        } catch (StsException rejected) {
            return false;
        }
    }

    private static StsException invalid(String message) {
        return new StsException(Code.INVALID_IDENTITY_TOKEN, message);
    }

    /** Matches both issuer and audience, because most tokens of an issuer are not meant for pools. */
    private Issuer issuerOf(JWTClaimsSet claims) {
        String name = claims.getIssuer();
        List<Issuer> known = settings.get().issuers().stream()
                .filter(issuer -> issuer.issuer().equals(name))
                .toList();
        if (known.isEmpty()) {
            throw invalid("No OpenIDConnect provider found in your account for " + name);
        }
        List<String> audiences = claims.getAudience().stream()
                .map(audience -> qualified(audience, claims))
                .toList();
        return known.stream()
                .filter(issuer -> audiences.contains(issuer.audience()))
                .findFirst()
                .orElseThrow(() -> invalid("Incorrect token audience: this pool accepts tokens for "
                        + known.get(0).audience()));
    }

    /** Like a host name, an audience without a namespace names a Service in the namespace of the client. */
    private static String qualified(String audience, JWTClaimsSet claims) {
        return audience != null
                        && UNQUALIFIED.matcher(audience).matches()
                        && claims.getClaim("kubernetes.io") instanceof Map<?, ?> kubernetes
                        && kubernetes.get("namespace") instanceof String namespace
                ? audience + "." + namespace
                : audience;
    }

    private void checkSignature(Issuer issuer, Header header, String[] parts) {
        IssuerKeys issuerKeys = keys.computeIfAbsent(issuer.keys(), IssuerKeys::parse);
        if (keys.size() > settings.get().issuers().size()) {
            keys.keySet()
                    .retainAll(
                            settings.get().issuers().stream().map(Issuer::keys).toList());
        }
        Object keyId = header.toJSONObject().get("kid");
        if (!(keyId instanceof String id) || !issuerKeys.knows(id)) {
            // The issuer's new keys have not reached this node yet, so a retry with the same token will succeed.
            throw new StsException(
                    Code.IDP_COMMUNICATION_ERROR,
                    "The pool does not know the key that signed this token yet. Please retry later");
        }
        if (!issuerKeys.supports(id)) {
            throw invalid("The issuer's key " + id + " is not supported. Use RS256 with at least 2048 bits, ES256,"
                    + " ES384 or ES512");
        }
        byte[] signed = (parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII);
        if (!issuerKeys.verifies(id, header, signed, new Base64URL(parts[2]))) {
            throw invalid("The signature of the ID Token is not valid");
        }
    }

    private void checkTime(JWTClaimsSet claims) {
        long now = Math.floorDiv(epochMillis.getAsLong(), MILLIS);
        if (claims.getExpirationTime() == null) {
            throw invalid("The ID Token has no expiration time");
        }
        long expires = claims.getExpirationTime().toInstant().getEpochSecond();
        if (now >= expires) {
            throw new StsException(
                    Code.EXPIRED_TOKEN,
                    "Token expired: current date/time " + now + " must be before the expiration date/time " + expires);
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().getEpochSecond() > now + AHEAD_SECONDS) {
            throw invalid("The ID Token is not valid yet");
        }
    }

    /** The subject and the {@code kubernetes.io} claim must name the same ServiceAccount. */
    private static Bearer bearer(JWTClaimsSet claims, Issuer issuer) {
        if (claims.getClaim("kubernetes.io") instanceof Map<?, ?> kubernetes
                && kubernetes.get("namespace") instanceof String namespace
                && kubernetes.get("serviceaccount") instanceof Map<?, ?> account
                && account.get("name") instanceof String name) {
            Bearer bearer = new Bearer(namespace, name, issuer.issuer(), issuer.audience());
            if (bearer.subject().equals(claims.getSubject())) {
                return bearer;
            }
        }
        throw invalid("The ID Token does not belong to a ServiceAccount");
    }
}
