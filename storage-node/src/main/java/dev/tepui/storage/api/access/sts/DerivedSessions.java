package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.CredentialEndpoint.Response;
import dev.tepui.storage.api.access.Roles;
import dev.tepui.storage.api.access.sts.SessionChains.Term;
import dev.tepui.storage.api.access.sts.SessionCredentials.Credentials;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Starts the sessions that a client derives from the credentials that it has. Thread-safe. Non-blocking. */
record DerivedSessions(
        Supplier<AccessSettings> settings,
        SessionCredentials credentials,
        SessionChains chains,
        Roles roles,
        LongSupplier epochMillis) {
    /** Half of the limit for a request's headers. It bounds the policy, the tags and the chain together. */
    private static final int TOKEN_MAX_CHARACTERS = 8_192;

    private static final long MILLIS = 1_000;

    /** Implements AssumeRole. Throws or fails with {@link StsException} or {@code ApiError}. */
    CompletionStage<Response> assumeRole(StsForm form, Caller caller, String sessionToken, String requestId) {
        SessionRequest request = SessionRequest.of(form, AssumeRole.PARAMETERS);
        long expiresMillis = epochMillis.getAsLong() + MILLIS * request.seconds();
        if (checksNothing()) {
            String body = StsResponses.assumedRole(
                    credentials.unverifiable(expiresMillis), AssumeRole.role(request), requestId);
            return CompletableFuture.completedFuture(new Response(200, body, StsEndpoint.OK, caller.principal()));
        }
        ServiceAccount session = AssumeRole.session(form, request, caller.principal(), roles);
        checkSize(session);
        return chains.extend(caller.principal(), sessionToken, expiresMillis)
                .thenCompose(term -> roles.permit(caller, session)
                        .thenApply(permitted -> begin(session, SessionCredentials.SESSION_KEY, term)))
                .thenApply(begun -> new Response(
                        200, StsResponses.assumedRole(begun, session, requestId), StsEndpoint.OK, session));
    }

    /** The origin does not count, because the client cannot shorten it. */
    private void checkSize(ServiceAccount session) {
        int characters = begin(session, SessionCredentials.SESSION_KEY, new Term(SessionOrigin.UNKNOWN, 0))
                .token()
                .length();
        if (characters > TOKEN_MAX_CHARACTERS) {
            throw new StsException(
                    Code.PACKED_POLICY_TOO_LARGE,
                    "The session policy, the session tags and the chain of roles consume "
                            + (100 * characters / TOKEN_MAX_CHARACTERS + 1)
                            + "% of the allotted space. Use a shorter policy or fewer tags");
        }
    }

    /** Starts a session with the caller's permissions to read. It responds like the endpoint for containers. */
    CompletionStage<Response> readOnly(Principal caller, String sessionToken) {
        if (checksNothing()) {
            throw new StsException(
                    Code.ACCESS_DENIED,
                    "The pool has the authentication mode None, so it cannot prevent a session from writing");
        }
        if (caller instanceof Principal.Anonymous || caller.isReadOnly()) {
            throw new StsException(
                    Code.ACCESS_DENIED, "A read-only session needs valid credentials that are not read-only");
        }
        long expiresMillis = epochMillis.getAsLong() + MILLIS * SessionRequest.SESSION_MAX_SECONDS;
        return chains.extend(caller, sessionToken, expiresMillis)
                .thenApply(term -> begin(caller, Principal.READ_ONLY_KEY, term))
                .thenApply(begun -> new Response(200, StsResponses.ofContainer(begun), StsEndpoint.OK, caller));
    }

    private boolean checksNothing() {
        return settings.get().mode() == AccessSettings.Mode.NONE;
    }

    private Credentials begin(Principal who, String keyPrefix, Term term) {
        credentials.requireKey();
        return credentials.begin(who, keyPrefix, term);
    }
}
