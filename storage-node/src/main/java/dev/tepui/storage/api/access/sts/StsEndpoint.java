package dev.tepui.storage.api.access.sts;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.tepui.storage.api.access.CredentialEndpoint;
import dev.tepui.storage.api.access.Roles;
import dev.tepui.storage.api.access.Sessions;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.api.access.sts.TokenService.Login;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.pool.control.provisioning.TokenReviews;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The STS-compatible endpoint at which SDKs get temporary credentials. */
public final class StsEndpoint implements CredentialEndpoint {
    /** The only API version that STS has ever had. */
    private static final String VERSION = "2011-06-15";

    private static final String BEARER = "Bearer ";

    static final String OK = "OK";

    /** Tepui's own action behind {@code kubectl tepui connect --read-only}. It responds in JSON. */
    private static final String READ_ONLY = "GetReadOnlySession";

    private final TokenService service;
    private final DerivedSessions derived;
    private final SessionCredentials credentials;
    private final TokenRevocations revocations;

    /**
     * @param settings specifies the trusted issuers; may change
     * @param epochMillis the pool's clock
     */
    public StsEndpoint(Supplier<AccessSettings> settings, TokenReviews reviews, LongSupplier epochMillis, Roles roles) {
        this.revocations = new TokenRevocations(reviews, epochMillis);
        this.credentials = new SessionCredentials(settings, roles);
        var tokens = new IdentityTokenVerifier(settings, epochMillis);
        var chains = new SessionChains(settings, credentials, tokens, revocations);
        this.derived = new DerivedSessions(settings, credentials, chains, roles, epochMillis);
        this.service = new TokenService(tokens, credentials, epochMillis, roles::accountOf);
    }

    /** Resolves the sessions issued by this member and by all others. */
    public Sessions sessions() {
        return credentials;
    }

    @Override
    public CompletionStage<Response> respond(
            byte[] body, Supplier<Caller> signer, String sessionToken, String requestId) {
        Function<StsException, Response> rejection = rejected -> rejectionOf(rejected, null, requestId);
        try {
            StsForm form = StsForm.parse(body);
            String action = form.required("Action");
            if (!VERSION.equals(form.required("Version"))) {
                throw new StsException(
                        Code.INVALID_ACTION,
                        "Could not find operation " + action + " for version " + form.required("Version"));
            }
            return switch (action) {
                case "AssumeRoleWithWebIdentity" -> {
                    Login login = service.assumeRole(form);
                    yield unlessRevoked(
                            form.required("WebIdentityToken"),
                            new Response(200, StsResponses.login(login, requestId), OK, login.principal()),
                            rejection);
                }
                case "AssumeRole" -> {
                    Caller caller = signer.get();
                    yield completedFuture(form)
                            .thenCompose(same -> derived.assumeRole(form, caller, sessionToken, requestId))
                            .exceptionally(
                                    failure -> rejectionOf(Stages.unwrap(failure), caller.principal(), requestId));
                }
                case READ_ONLY -> readOnly(signer, sessionToken);
                case "GetCallerIdentity" -> {
                    Principal principal = signer.get().principal();
                    yield completedFuture(
                            new Response(200, StsResponses.identity(principal, requestId), OK, principal));
                }
                default ->
                    throw new StsException(
                            Code.INVALID_ACTION, "Could not find operation " + action + " for version " + VERSION);
            };
        } catch (StsException | ApiError rejected) {
            return completedFuture(rejectionOf(rejected, null, requestId));
        }
    }

    private CompletionStage<Response> readOnly(Supplier<Caller> signer, String sessionToken) {
        return completedFuture(signer)
                .thenCompose(same -> derived.readOnly(signer.get().principal(), sessionToken))
                .exceptionally(failure -> switch (Stages.unwrap(failure)) {
                    case StsException rejected -> containerRejection(rejected);
                    case ApiError rejected ->
                        containerRejection(new StsException(Code.ACCESS_DENIED, rejected.getMessage()));
                    default -> throw new CompletionException(Stages.unwrap(failure));
                });
    }

    /** An unauthenticated signer is omitted, so that the request counts as a failed login. */
    private static Response rejectionOf(Throwable failure, Principal signerOrNull, String requestId) {
        Principal signer = signerOrNull instanceof Principal.Anonymous ? null : signerOrNull;
        return switch (failure) {
            case StsException rejected ->
                error(rejected.code().status(), rejected.code().wireName(), rejected, signer, requestId);
            case ApiError rejected ->
                error(
                        rejected.type().isAccessError() ? 403 : rejected.type().status(),
                        codeOf(rejected),
                        rejected,
                        signer,
                        requestId);
            default -> throw new CompletionException(failure);
        };
    }

    private static Response error(int status, String code, Exception cause, Principal signer, String requestId) {
        return new Response(status, StsResponses.error(code, cause.getMessage(), requestId), code, signer);
    }

    /** Sessions are stateless, so credentials that are never sent need no cleanup. */
    private CompletionStage<Response> unlessRevoked(
            String token, Response success, Function<StsException, Response> rejection) {
        return revocations
                .isRevoked(token.strip())
                .thenApply(isRevoked -> isRevoked
                        ? rejection.apply(new StsException(
                                Code.INVALID_IDENTITY_TOKEN,
                                "Kubernetes rejects the token: its pod or ServiceAccount has been deleted"))
                        : success);
    }

    /** Translates DynamoDB's code for a signature error to that of STS. */
    private static String codeOf(ApiError rejected) {
        return switch (rejected.type().shortName()) {
            case "UnrecognizedClientException" -> "InvalidClientTokenId";
            case "InvalidSignatureException" -> "SignatureDoesNotMatch";
            case "MissingAuthenticationTokenException" -> "MissingAuthenticationToken";
            case "IncompleteSignatureException" -> "IncompleteSignature";
            case "ExpiredTokenException" -> "ExpiredToken";
            case "AccessDeniedException" -> "AccessDenied";
            default -> rejected.type().shortName();
        };
    }

    /** Serves SDKs that are configured with AWS_CONTAINER_CREDENTIALS_FULL_URI. */
    @Override
    public CompletionStage<Response> respondToContainer(String authorization) {
        try {
            if (authorization == null) {
                throw new StsException(Code.INVALID_IDENTITY_TOKEN, "The Authorization header contains no token");
            }
            String token = authorization.startsWith(BEARER) ? authorization.substring(BEARER.length()) : authorization;
            Login login = service.login(token);
            return unlessRevoked(
                    token,
                    new Response(200, StsResponses.ofContainer(login.credentials()), OK, login.principal()),
                    StsEndpoint::containerRejection);
        } catch (StsException rejected) {
            return completedFuture(containerRejection(rejected));
        }
    }

    private static Response containerRejection(StsException rejected) {
        String code = rejected.code().wireName();
        return new Response(
                rejected.code().status(), StsResponses.containerError(code, rejected.getMessage()), code, null);
    }
}
