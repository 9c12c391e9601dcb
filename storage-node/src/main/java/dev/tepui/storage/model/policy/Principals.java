package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import java.util.Set;

/**
 * The principals to which a policy statement applies.
 *
 * @param everyPrincipal whether it applies to every authenticated principal
 * @param account whether the account itself is named, which delegates the decision to Kubernetes RBAC
 * @param roles the named ServiceAccount roles, as {@code role/NAMESPACE.NAME}
 * @param sessions the named sessions, as {@code assumed-role/NAMESPACE.NAME/SESSION}
 * @param identities all that is named, with its account, as in {@code ID:root} and {@code ID:role/NAMESPACE.NAME}
 */
record Principals(
        boolean everyPrincipal, boolean account, Set<String> roles, Set<String> sessions, Set<String> identities) {
    /** For a session policy, which applies only to its own session. */
    static final Principals ALL = new Principals(true, false, Set.of(), Set.of(), Set.of());

    static final Principals NONE = new Principals(false, false, Set.of(), Set.of(), Set.of());

    /** How specifically a statement matches a principal, from least to most specific. */
    enum Reach {
        /** The statement does not apply. */
        NONE,
        /** It matches only through the account, or a name in another account, so it can deny but not allow. */
        ACCOUNT,
        /** It names the principal, or all principals. */
        IDENTITY,
        /** It names the principal's session. */
        SESSION
    }

    Principals {
        roles = Set.copyOf(roles);
        sessions = Set.copyOf(sessions);
        identities = Set.copyOf(identities);
    }

    /** Returns how a statement with this Principal element matches a caller. */
    Reach of(Principal caller) {
        return switch (caller) {
            case Principal.Anonymous ignored -> everyPrincipal ? Reach.ACCOUNT : Reach.NONE;
            case Principal.Root ignored -> everyPrincipal || account ? Reach.IDENTITY : Reach.NONE;
            case Principal.ServiceAccount one -> ofServiceAccount(one);
        };
    }

    private Reach ofServiceAccount(Principal.ServiceAccount caller) {
        boolean hasSession = !sessions.isEmpty() && sessions.contains(resource(caller.arn()));
        if (hasSession && isInAccountOf(caller, caller.arn())) {
            return Reach.SESSION;
        }
        boolean hasRole = !roles.isEmpty() && roles.contains(resource(caller.roleArn()));
        if (everyPrincipal || hasRole && isInAccountOf(caller, caller.roleArn())) {
            return Reach.IDENTITY;
        }
        return account || hasRole || hasSession ? Reach.ACCOUNT : Reach.NONE;
    }

    /** The owner's ID stands for the resource's account, so that one manifest works in every pool. */
    private boolean isInAccountOf(Principal caller, String arn) {
        String named = ":" + resource(arn);
        return identities.contains(caller.account().id() + named) || identities.contains(Account.OWNER.id() + named);
    }

    /**
     * Like {@link #of}, for a caller from another account than the resource's. Only its exact identity can be allowed.
     */
    Reach ofOtherAccount(Principal caller) {
        String prefix = caller.account().id() + ":";
        boolean isNamed = identities.contains(prefix + resource(caller.arn()))
                || caller instanceof Principal.ServiceAccount one
                        && identities.contains(prefix + resource(one.roleArn()));
        return isNamed ? Reach.IDENTITY : of(caller) == Reach.NONE ? Reach.NONE : Reach.ACCOUNT;
    }

    static String resource(String arn) {
        return arn.substring(arn.lastIndexOf(':') + 1);
    }
}
