package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.sts.IdentityTokenVerifier.Bearer;
import dev.tepui.storage.api.access.sts.SessionCredentials.Credentials;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyException;
import dev.tepui.storage.model.pool.PoolVersion;
import java.util.Set;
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

    private static final Pattern SESSION_NAME = Pattern.compile("[\\w+=,.@-]{2,64}");
    private static final long DURATION_MIN_SECONDS = 900;
    private static final long DURATION_MAX_SECONDS = 43_200;
    /** Limits how long a session outlives its permissions or its ServiceAccount. */
    private static final long SESSION_MAX_SECONDS = 3_600;

    /** The session name for clients that specify none. */
    private static final String CONTAINER = "container";

    private static final int POLICY_MAX_CHARACTERS = 2_048;
    private static final long MILLIS = 1_000;
    private static final Set<String> KNOWN = Set.of(
            "Action",
            "Version",
            "RoleArn",
            "RoleSessionName",
            "WebIdentityToken",
            "DurationSeconds",
            "Policy",
            "ProviderId");

    /** The result of a successful authentication. */
    record Login(Credentials credentials, Principal.ServiceAccount principal, Bearer bearer) {}

    private final IdentityTokenVerifier tokens;
    private final SessionCredentials credentials;
    private final LongSupplier epochMillis;
    private final PoolVersion poolVersion;
    private final Function<String, Account> accounts;

    TokenService(
            IdentityTokenVerifier tokens,
            SessionCredentials credentials,
            LongSupplier epochMillis,
            PoolVersion poolVersion,
            Function<String, Account> accounts) {
        this.accounts = accounts;
        this.poolVersion = poolVersion;
        this.tokens = tokens;
        this.credentials = credentials;
        this.epochMillis = epochMillis;
    }

    /** Starts a session, or throws {@link StsException}. */
    Login assumeRole(StsForm form) {
        checkParameters(form);
        String role = form.required("RoleArn");
        String session = form.required("RoleSessionName");
        if (!SESSION_NAME.matcher(session).matches()) {
            throw new StsException(
                    Code.VALIDATION_ERROR,
                    "1 validation error detected: Value at 'roleSessionName' failed to satisfy constraint: Member must"
                            + " have 2 to 64 characters and satisfy regular expression pattern: [\\w+=,.@-]*");
        }
        long seconds = form.number("DurationSeconds", SESSION_MAX_SECONDS, DURATION_MIN_SECONDS, DURATION_MAX_SECONDS);
        String policy = policy(form);
        String token = form.required("WebIdentityToken");
        Bearer bearer = bearer(token);
        Principal.ServiceAccount inOwner =
                new Principal.ServiceAccount(bearer.namespace(), bearer.serviceAccount(), session, null, policy);
        Principal.ServiceAccount who =
                role.equals(inOwner.roleArn()) ? inOwner : inOwner.in(accounts.apply(bearer.namespace()));
        if (!role.equals(who.roleArn()) && !role.equals(ANY_ROLE)) {
            throw new StsException(
                    Code.ACCESS_DENIED,
                    "Not authorized to perform sts:AssumeRoleWithWebIdentity: the role of " + who.user() + " is "
                            + who.roleArn());
        }
        return begin(who, bearer, Math.min(seconds, SESSION_MAX_SECONDS));
    }

    /** Starts a session from a token alone, with default settings. */
    Login login(String token) {
        Bearer bearer = bearer(token);
        return begin(
                new Principal.ServiceAccount(bearer.namespace(), bearer.serviceAccount(), CONTAINER, null, null)
                        .in(accounts.apply(bearer.namespace())),
                bearer,
                SESSION_MAX_SECONDS);
    }

    private Bearer bearer(String token) {
        if (!credentials.canBegin()) {
            throw new StsException(
                    Code.IDP_COMMUNICATION_ERROR, "This pool cannot issue session credentials yet. Please retry later");
        }
        return tokens.check(token);
    }

    private Login begin(Principal.ServiceAccount who, Bearer bearer, long seconds) {
        Credentials begun = credentials.begin(who, epochMillis.getAsLong() + MILLIS * seconds);
        return new Login(begun, who, bearer);
    }

    private static void checkParameters(StsForm form) {
        for (String name : form.names()) {
            if (name.startsWith("PolicyArns")) {
                throw new StsException(
                        Code.VALIDATION_ERROR, "Managed policies are not supported. Use the parameter Policy");
            }
            if (!KNOWN.contains(name)) {
                throw new StsException(Code.VALIDATION_ERROR, "The parameter " + name + " is not supported");
            }
        }
    }

    private String policy(StsForm form) {
        String policy = form.optional("Policy");
        if (policy == null && form.names().contains("Policy")) {
            throw new StsException(
                    Code.VALIDATION_ERROR,
                    "1 validation error detected: Value '' at 'policy' failed to satisfy constraint: Member must"
                            + " have length greater than or equal to 1");
        }
        if (policy != null && policy.length() > POLICY_MAX_CHARACTERS) {
            throw new StsException(
                    Code.PACKED_POLICY_TOO_LARGE,
                    "The session policy has more than " + POLICY_MAX_CHARACTERS + " characters");
        }
        try {
            if (policy != null) {
                Policy.ofSession(policy).requireSupport(poolVersion.get());
            }
            return policy;
        } catch (PolicyException wrong) {
            throw new StsException(Code.MALFORMED_POLICY, wrong.getMessage());
        }
    }
}
