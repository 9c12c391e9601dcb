package dev.tepui.storage.api.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.access.signature.Scope;
import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.api.access.signature.Signatures.Computed;
import dev.tepui.storage.api.access.signature.Signatures.Signed;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Authenticates clients by the Signature Version 4 of their requests. Runs the checks in DynamoDB's order and uses its
 * error messages.
 */
public final class SignatureAuthentication implements Authentication {
    private static final String SECURITY_TOKEN = CredentialEndpoint.SECURITY_TOKEN;
    private static final String BODY_HASH = "x-amz-content-sha256";
    private static final String AMAZON = "x-amz-";
    private static final String TARGET = "x-amz-target";
    private static final int HASH_DIGITS = 64;
    private static final int SIGNERS_MAX = 4_096;
    private static final String INVALID_TOKEN = "The security token included in the request is invalid";

    /**
     * The secret and the principal of an access key.
     *
     * @param takesToken whether requests also carry a session token
     */
    private record Identity(String secret, Principal principal, boolean takesToken) {
        @Override
        public String toString() {
            return "Identity[" + principal + "]";
        }
    }

    /** The access keys of one version of the settings, by ID. */
    private record Keys(AccessSettings settings, Map<String, Identity> byId) {}

    /** What a client's Authorization header specifies apart from the signature, and repeats all day. */
    private record Signer(String keyId, List<String> signedHeaders, Scope scope) {}

    /** By the header's text up to the signature. Only verified requests add one, so that invented keys evict none. */
    private final Cache<String, Signer> signers = Caffeine.newBuilder()
            .maximumSize(SIGNERS_MAX)
            .executor(Runnable::run)
            .build();

    private final Supplier<AccessSettings> settings;
    private final Sessions sessions;
    private final LongSupplier epochMillis;
    private final Signatures signatures = new Signatures();
    private volatile Keys keys = new Keys(null, Map.of());

    /**
     * @param settings supplies the access keys; may change at any time
     * @param sessions resolves temporary credentials
     * @param epochMillis the clock
     */
    public SignatureAuthentication(Supplier<AccessSettings> settings, Sessions sessions, LongSupplier epochMillis) {
        this.settings = settings;
        this.sessions = sessions;
        this.epochMillis = epochMillis;
    }

    @Override
    public Claim begin(RequestHead head, String service) {
        checkNoDuplicateHeaders(head);
        checkNoSignatureInQuery(head);
        String text = Objects.requireNonNullElse(head.header("authorization"), "");
        String prefix = text.substring(0, Math.max(0, text.length() - HASH_DIGITS));
        String time = head.header("x-amz-date");
        Signer known = signers.getIfPresent(prefix);
        if (known == null
                || time == null
                || !time.startsWith(known.scope().day())
                || !known.scope().service().equals(service)) {
            return parse(head, service, prefix);
        }
        SignatureTime.check(time, head.arrivedMillis().orElseGet(epochMillis));
        checkSignedHeaders(head, known.signedHeaders());
        return claim(head, known, time, text.substring(prefix.length()));
    }

    private Claim parse(RequestHead head, String service, String prefix) {
        AuthorizationHeader header = AuthorizationHeader.of(head);
        if (header == null) {
            throw ApiError.of(Type.MISSING_AUTHENTICATION_TOKEN, "Request is missing Authentication Token");
        }
        String time = time(head, header);
        SignatureTime.check(time, head.arrivedMillis().orElseGet(epochMillis));
        List<String> signedHeaders = List.of(header.get(AuthorizationHeader.SIGNED_HEADERS)
                .toLowerCase(Locale.ROOT)
                .split(";"));
        checkSignedHeaders(head, signedHeaders);
        if (!header.algorithm().equals(Signatures.ALGORITHM)) {
            throw incomplete("Unsupported AWS 'algorithm': '" + header.algorithm() + "' (only " + Signatures.ALGORITHM
                    + " for now). ");
        }
        String credential = header.get(AuthorizationHeader.CREDENTIAL);
        Scope scope = CredentialScope.check(credential, time, service);
        Signer signer = new Signer(credential.substring(0, credential.indexOf('/')), signedHeaders, scope);
        Claim claim = claim(head, signer, time, header.get(AuthorizationHeader.SIGNATURE));
        return received -> {
            Principal principal = claim.verify(received);
            if (prefix.endsWith(AuthorizationHeader.SIGNATURE + "=")) {
                signers.put(prefix, signer);
            }
            return principal;
        };
    }

    private Claim claim(RequestHead head, Signer signer, String time, String signature) {
        Identity identity = identity(signer.keyId(), head.header(SECURITY_TOKEN));
        checkDeclaredHash(declaredHash(head));
        return received -> {
            check(head, new Signed(signer.signedHeaders(), time, signer.scope()), signature, identity, received);
            return identity.principal();
        };
    }

    /** A duplicate header is ambiguous, and could be used to bypass the check. */
    private static void checkNoDuplicateHeaders(RequestHead head) {
        List<String> names = head.names();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (isDecisive(name)) {
                for (int j = 0; j < i; j++) {
                    if (names.get(j).equalsIgnoreCase(name)) {
                        throw invalid("The header '" + name + "' must not appear more than once.");
                    }
                }
            }
        }
    }

    private static boolean isDecisive(String name) {
        return name.regionMatches(true, 0, AMAZON, 0, AMAZON.length())
                || name.equalsIgnoreCase("authorization")
                || name.equalsIgnoreCase("host");
    }

    private static void checkNoSignatureInQuery(RequestHead head) {
        boolean inQuery = head.query().contains("X-Amz-Algorithm=");
        if (inQuery && head.header("authorization") != null) {
            throw invalid("Found both 'X-Amz-Algorithm' as a query-string param and 'Authorization' as HTTP header.");
        }
        if (inQuery) {
            throw invalid("Signatures in the query string are not supported by this version of Tepui: send them in the"
                    + " HTTP header 'Authorization'.");
        }
    }

    /** Checks that all required parameters are present, and returns the signing time. */
    private static String time(RequestHead head, AuthorizationHeader header) {
        StringBuilder missing = new StringBuilder();
        for (String name : List.of(
                AuthorizationHeader.CREDENTIAL, AuthorizationHeader.SIGNATURE, AuthorizationHeader.SIGNED_HEADERS)) {
            if (header.get(name) == null) {
                missing.append("Authorization header requires '").append(name).append("' parameter. ");
            }
        }
        String time = head.header("x-amz-date") == null ? head.header("date") : head.header("x-amz-date");
        if (time == null) {
            missing.append("Authorization header requires existence of either a 'X-Amz-Date' or a 'Date' header. ");
        }
        if (!missing.isEmpty()) {
            throw incomplete(missing + "Authorization=" + head.header("authorization"));
        }
        return time;
    }

    /**
     * Without TLS, the header that selects the operation must be signed like the body. Otherwise a request could be
     * replayed as another operation.
     */
    private static void checkSignedHeaders(RequestHead head, List<String> names) {
        if (!names.contains("host")) {
            throw invalid("'Host' must be a 'SignedHeader' in the AWS Authorization.");
        }
        if (head.header(TARGET) != null && !names.contains(TARGET) && !head.isSecure()) {
            throw invalid("'X-Amz-Target' must be a 'SignedHeader' in the AWS Authorization."
                    + " A client that does not sign it must connect with TLS.");
        }
    }

    /** A session's secret is derived from its token, so its access key ID is unusable without the token. */
    private Identity identity(String id, String token) {
        if (token != null) {
            Sessions.Session session = sessions.open(id, token).orElse(null);
            if (session != null) {
                if (session.expiresMillis() <= epochMillis.getAsLong()) {
                    throw ApiError.of(Type.EXPIRED_TOKEN, "The security token included in the request is expired");
                }
                return new Identity(session.secret(), session.principal(), true);
            }
        }
        Identity identity = keys().get(id);
        if (identity == null) {
            throw ApiError.of(Type.UNRECOGNIZED_CLIENT, INVALID_TOKEN + ".");
        }
        return identity;
    }

    private Map<String, Identity> keys() {
        AccessSettings present = settings.get();
        Keys known = keys;
        if (known.settings() != present) {
            Map<String, Identity> byId = new HashMap<>();
            for (StaticKey key : present.keys()) {
                byId.put(key.id(), new Identity(key.secret(), principal(key), false));
            }
            known = new Keys(present, byId);
            keys = known;
        }
        return known.byId();
    }

    private static Principal principal(StaticKey key) {
        return key.serviceAccount() == null
                ? new Principal.Root(key.account(), key.id())
                : new Principal.ServiceAccount(
                        key.account(), key.namespace(), key.serviceAccount(), key.id(), key.id(), null);
    }

    /** Null if there is none. Elixir's ExAws sends an empty header, and signs the real hash. */
    private static String declaredHash(RequestHead head) {
        String hash = head.header(BODY_HASH);
        return hash == null || hash.isBlank() ? null : hash;
    }

    /** A placeholder instead of a real hash would allow an attacker to change the body. */
    private static void checkDeclaredHash(String hash) {
        if (hash != null && hash.length() != HASH_DIGITS) {
            throw invalid("The header 'x-amz-content-sha256' must be the SHA-256 of the body, not '" + hash + "'.");
        }
    }

    private void check(RequestHead head, Signed signed, String signature, Identity identity, byte[] received) {
        String hash = Signatures.hash(received);
        String declared = declaredHash(head);
        if (declared != null && !declared.equals(hash)) {
            throw invalid("The header 'x-amz-content-sha256' does not match the body that was received.");
        }
        Computed computed = signatures.compute(head, signed, hash, identity.secret());
        if (!computed.matches(signature)) {
            throw invalid("The request signature we calculated does not match the signature you provided. Check your"
                    + " AWS Secret Access Key and signing method. Consult the service documentation for details.\n\n"
                    + "The Canonical String for this request should have been\n'" + computed.canonicalRequest()
                    + "'\n\nThe String-to-Sign should have been\n'" + computed.stringToSign() + "'\n");
        }
        if (head.header(SECURITY_TOKEN) != null && !identity.takesToken()) {
            throw ApiError.of(Type.UNRECOGNIZED_CLIENT, INVALID_TOKEN);
        }
    }

    static ApiError invalid(String message) {
        return ApiError.of(Type.INVALID_SIGNATURE, message);
    }

    static ApiError incomplete(String message) {
        return ApiError.of(Type.INCOMPLETE_SIGNATURE, message);
    }
}
