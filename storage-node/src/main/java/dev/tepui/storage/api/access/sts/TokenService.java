package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.sts.IdentityTokenVerifier.Bearer;
import dev.tepui.storage.api.access.sts.SessionChains.Term;
import dev.tepui.storage.api.access.sts.SessionCredentials.Credentials;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Implements AssumeRoleWithWebIdentity: issues temporary credentials for ServiceAccount tokens. Each ServiceAccount has
 * one role in the owner's account, and one in that of its namespace if that is a tenant. Thread-safe.
 */
final class TokenService {
    /** A role ARN that any manifest can use, regardless of its pods' ServiceAccount. */
    static final String ANY_ROLE = "arn:aws:iam::" + Account.OWNER.id() + ":role/serviceaccount";

    /** The session name for clients that specify none. */
    private static final String CONTAINER = "container";

    private static final long MILLIS = 1_000;
    private static final Pattern PARAMETERS = Pattern.compile("WebIdentityToken|ProviderId");

    /** The result of a successful authentication. */
    record Login(Credentials credentials, Principal.ServiceAccount principal, Bearer bearer) {}

    private final IdentityTokenVerifier tokens;
    private final SessionCredentials credentials;
    private final LongSupplier epochMillis;
    private final Function<String, Account> accounts;

    TokenService(
            IdentityTokenVerifier tokens,
            SessionCredentials credentials,
            LongSupplier epochMillis,
            Function<String, Account> accounts) {
        this.accounts = accounts;
        this.tokens = tokens;
        this.credentials = credentials;
        this.epochMillis = epochMillis;
    }

    /** Starts a session, or throws {@link StsException}. */
    Login assumeRole(StsForm form) {
        SessionRequest request = SessionRequest.of(form, PARAMETERS);
        String role = request.roleArn();
        String token = form.required("WebIdentityToken");
        Bearer bearer = bearer(token);
        Principal.ServiceAccount inOwner = new Principal.ServiceAccount(
                bearer.namespace(), bearer.serviceAccount(), request.name(), null, request.policy());
        Principal.ServiceAccount who =
                role.equals(inOwner.roleArn()) ? inOwner : inOwner.in(accounts.apply(bearer.namespace()));
        if (!role.equals(who.roleArn()) && !role.equals(ANY_ROLE)) {
            throw new StsException(
                    Code.ACCESS_DENIED,
                    "Not authorized to perform sts:AssumeRoleWithWebIdentity: the role of " + who.user() + " is "
                            + who.roleArn());
        }
        long seconds = Math.min(request.seconds(), SessionRequest.SESSION_MAX_SECONDS);
        return begin(who, bearer, term(token, seconds), role.equals(ANY_ROLE));
    }

    /** Starts a session from a token alone, with default settings. */
    Login login(String token) {
        Bearer bearer = bearer(token);
        return begin(
                new Principal.ServiceAccount(bearer.namespace(), bearer.serviceAccount(), CONTAINER, null, null)
                        .in(accounts.apply(bearer.namespace())),
                bearer,
                term(token, SessionRequest.SESSION_MAX_SECONDS),
                true);
    }

    private Bearer bearer(String token) {
        credentials.requireKey();
        return tokens.check(token);
    }

    private Term term(String token, long seconds) {
        return new Term(SessionOrigin.ofToken(token), epochMillis.getAsLong() + MILLIS * seconds);
    }

    private Login begin(Principal.ServiceAccount who, Bearer bearer, Term term, boolean followsNamespace) {
        return new Login(credentials.begin(who, term, followsNamespace), who, bearer);
    }
}
