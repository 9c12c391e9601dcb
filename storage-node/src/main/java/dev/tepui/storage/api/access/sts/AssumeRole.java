package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.Roles;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.model.identity.RoleChain;
import dev.tepui.storage.model.identity.RoleChain.SessionTag;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the session that an AssumeRole request asks for. {@link Roles} decides whether the caller may have it. */
final class AssumeRole {
    /** As on AWS, an ExternalId has no effect unless the role's trust policy tests it, which RBAC cannot. */
    static final Pattern PARAMETERS = Pattern.compile(
            "ExternalId|Tags(\\.member\\.\\d{1,9}\\.(Key|Value))?|TransitiveTagKeys(\\.member\\.\\d{1,9})?");

    private static final Pattern ROLE =
            Pattern.compile("arn:aws:iam::(\\d{12}):role/([a-z0-9-]{1,63})\\.([a-z0-9][a-z0-9.-]{0,252})");

    private AssumeRole() {}

    /** The requested role as the subject of a new session, without a chain. */
    static ServiceAccount role(SessionRequest request) {
        Matcher arn = ROLE.matcher(request.roleArn());
        if (!arn.matches()) {
            throw denied("a role has the ARN arn:aws:iam::ACCOUNT:role/NAMESPACE.SERVICEACCOUNT");
        }
        return new ServiceAccount(
                new Account(arn.group(1)), arn.group(2), arn.group(3), request.name(), null, request.policy());
    }

    /** Throws {@link StsException} if no permission could allow the request. */
    static ServiceAccount session(StsForm form, SessionRequest request, Principal signer, Roles roles) {
        if (!(signer instanceof ServiceAccount caller) || caller.isReadOnly()) {
            throw denied(signer.arn()
                    + " cannot assume roles. Sign the request with the key or the session of a ServiceAccount");
        }
        ServiceAccount role = role(request);
        if (role.account().isTenant() && !role.account().equals(roles.accountOf(role.namespace()))) {
            throw denied("the namespace " + role.namespace() + " does not have the account "
                    + role.account().id());
        }
        checkDuration(request, caller);
        RoleChain earlier = caller.chain() == null ? new RoleChain(caller.arn(), List.of(), List.of()) : caller.chain();
        List<SessionTag> tags = SessionTags.of(form, earlier.tags());
        Set<RoleChain.Link> links = new LinkedHashSet<>(earlier.links());
        links.add(
                new RoleChain.Link(caller.account(), caller.namespace(), caller.name(), role.role(), !tags.isEmpty()));
        return new ServiceAccount(
                role.account(),
                role.namespace(),
                role.name(),
                role.session(),
                null,
                role.sessionPolicy(),
                new RoleChain(earlier.originalCaller(), List.copyOf(links), tags));
    }

    /** A static key names its session after itself. */
    private static void checkDuration(SessionRequest request, ServiceAccount caller) {
        if (request.seconds() > SessionRequest.SESSION_MAX_SECONDS) {
            throw new StsException(
                    Code.VALIDATION_ERROR,
                    caller.session().equals(caller.accessKeyId())
                            ? "The requested DurationSeconds exceeds the MaxSessionDuration set for this role."
                            : "The requested DurationSeconds exceeds the 1 hour session limit "
                                    + "for roles assumed by role chaining.");
        }
    }

    private static StsException denied(String reason) {
        return new StsException(Code.ACCESS_DENIED, "Not authorized to perform sts:AssumeRole: " + reason);
    }
}
