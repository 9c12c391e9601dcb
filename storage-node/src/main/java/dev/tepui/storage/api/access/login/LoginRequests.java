package dev.tepui.storage.api.access.login;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.tepui.storage.api.access.Logins;
import dev.tepui.storage.api.access.Sessions;
import dev.tepui.storage.api.access.login.LoginException.Code;
import dev.tepui.storage.api.access.login.TokenService.Login;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.pool.provisioning.TokenReviews;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The token service, as SDKs know it. */
public final class LoginRequests implements Logins {
    /** The only one there has ever been. */
    private static final String VERSION = "2011-06-15";

    private static final String BEARER = "Bearer ";

    private static final String OK = "OK";

    private final TokenService service;
    private final SessionCredentials credentials;
    private final TokenRevocations revocations;

    /**
     * Makes the service.
     *
     * @param settings whose tokens count; may change
     * @param epochMillis the pool's time
     */
    public LoginRequests(Supplier<AccessSettings> settings, TokenReviews reviews, LongSupplier epochMillis) {
        this.revocations = new TokenRevocations(reviews, epochMillis);
        this.credentials = new SessionCredentials(settings);
        this.service = new TokenService(new IdentityTokens(settings, epochMillis), credentials, epochMillis);
    }

    /** The sessions that begin here, and those of all other members. */
    public Sessions sessions() {
        return credentials;
    }

    @Override
    public CompletionStage<Answer> answer(byte[] body, Supplier<Principal> signer, String requestId) {
        Function<LoginException, Answer> rejection = refused -> {
            String code = refused.code().wireName();
            return new Answer(
                    refused.code().status(), Answers.error(code, refused.getMessage(), requestId), code, null);
        };
        try {
            Form form = Form.parse(body);
            String action = form.required("Action");
            if (!VERSION.equals(form.required("Version"))) {
                throw new LoginException(
                        Code.INVALID_ACTION,
                        "Could not find operation " + action + " for version " + form.required("Version"));
            }
            return switch (action) {
                case "AssumeRoleWithWebIdentity" -> {
                    Login login = service.assumeRole(form);
                    yield unlessRevoked(
                            form.required("WebIdentityToken"),
                            new Answer(200, Answers.login(login, requestId), OK, login.principal()),
                            rejection);
                }
                case "GetCallerIdentity" -> {
                    Principal principal = signer.get();
                    yield completedFuture(new Answer(200, Answers.identity(principal, requestId), OK, principal));
                }
                default ->
                    throw new LoginException(
                            Code.INVALID_ACTION, "Could not find operation " + action + " for version " + VERSION);
            };
        } catch (LoginException refused) {
            return completedFuture(rejection.apply(refused));
        } catch (ApiError refused) {
            String code = codeOf(refused);
            return completedFuture(new Answer(403, Answers.error(code, refused.getMessage(), requestId), code, null));
        }
    }

    /** Sessions are stateless, so credentials that are never sent need no cleanup. */
    private CompletionStage<Answer> unlessRevoked(
            String token, Answer success, Function<LoginException, Answer> rejection) {
        return revocations
                .isRevoked(token.strip())
                .thenApply(isRevoked -> isRevoked
                        ? rejection.apply(new LoginException(
                                Code.INVALID_IDENTITY_TOKEN,
                                "Kubernetes rejects the token: its pod or ServiceAccount has been deleted"))
                        : success);
    }

    /** What this service calls a fault in a signature that DynamoDB calls otherwise. */
    private static String codeOf(ApiError refused) {
        return switch (refused.type().shortName()) {
            case "UnrecognizedClientException" -> "InvalidClientTokenId";
            case "InvalidSignatureException" -> "SignatureDoesNotMatch";
            case "MissingAuthenticationTokenException" -> "MissingAuthenticationToken";
            case "IncompleteSignatureException" -> "IncompleteSignature";
            case "ExpiredTokenException" -> "ExpiredToken";
            default -> refused.type().shortName();
        };
    }

    /** SDKs ask so that know AWS_CONTAINER_CREDENTIALS_FULL_URI. */
    @Override
    public CompletionStage<Answer> answerContainer(String authorization) {
        try {
            if (authorization == null) {
                throw new LoginException(Code.INVALID_IDENTITY_TOKEN, "The header Authorization has no token");
            }
            String token = authorization.startsWith(BEARER) ? authorization.substring(BEARER.length()) : authorization;
            Login login = service.login(token);
            return unlessRevoked(
                    token,
                    new Answer(200, Answers.ofContainer(login.credentials()), OK, login.principal()),
                    LoginRequests::containerRejection);
        } catch (LoginException refused) {
            return completedFuture(containerRejection(refused));
        }
    }

    private static Answer containerRejection(LoginException refused) {
        String code = refused.code().wireName();
        return new Answer(refused.code().status(), Answers.containerError(code, refused.getMessage()), code, null);
    }
}
