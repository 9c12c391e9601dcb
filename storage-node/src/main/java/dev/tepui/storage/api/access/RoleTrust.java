package dev.tepui.storage.api.access;

import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.model.identity.RoleChain;
import dev.tepui.storage.model.policy.PolicyRequest;
import dev.tepui.storage.model.policy.Verdict;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides who may assume a role, as a trust policy does in IAM. Kubernetes reviews each link of a chain in the
 * namespace of its role, when the session starts and for as long as it is used.
 */
public record RoleTrust(GrantCache rights, Supplier<Tenants> tenants, LongSupplier epochMillis) implements Roles {
    static final String ASSUME_ROLE = "sts:AssumeRole";
    private static final String TAG_SESSION = "sts:TagSession";
    private static final CompletionStage<Void> PERMITTED = CompletableFuture.completedFuture(null);

    @Override
    public Account accountOf(String namespace) {
        return tenants.get().accountOf(namespace);
    }

    @Override
    public CompletionStage<Void> permit(Caller caller, ServiceAccount session) {
        List<RoleChain.SessionTag> tags = session.chain().tags();
        for (String action : tags.isEmpty() ? List.of(ASSUME_ROLE) : List.of(ASSUME_ROLE, TAG_SESSION)) {
            if (!isAllowedBySessionPolicy(caller, action, session)) {
                return CompletableFuture.failedFuture(ApiError.accessDenied(
                        caller.principal().arn(),
                        action,
                        session.roleArn(),
                        "because no session policy allows the " + action + " action"));
            }
        }
        return verify(session, action -> denial(caller.principal(), action, session));
    }

    /** Completes unless a link in the principal's chain has lost its permission. It is usually complete at once. */
    CompletionStage<Void> verify(Principal principal) {
        return principal instanceof ServiceAccount session && session.chain() != null
                ? verify(
                        session,
                        action -> ApiError.of(
                                ApiError.Type.ACCESS_DENIED,
                                "The session " + session.arn() + " has ended, because the permission for " + action
                                        + " was revoked"))
                : PERMITTED;
    }

    private CompletionStage<Void> verify(ServiceAccount session, Function<String, ApiError> denial) {
        CompletionStage<Void> verified = PERMITTED;
        for (RoleChain.Link link : session.chain().links()) {
            verified = verified.thenCompose(
                    before -> require(link, Permission.ASSUME_ROLE, () -> denial.apply(ASSUME_ROLE)));
            if (link.passesTags()) {
                verified = verified.thenCompose(
                        before -> require(link, Permission.TAG_SESSION, () -> denial.apply(TAG_SESSION)));
            }
        }
        return verified;
    }

    private CompletionStage<Void> require(RoleChain.Link link, Permission right, Supplier<ApiError> denial) {
        Grant grant = new Grant(right, link.role());
        Boolean known =
                tenants.get().isActive(link.account()) ? rights.cachedDecision(link.caller(), grant) : Boolean.FALSE;
        return (known == null ? rights.ask(link.caller(), grant) : CompletableFuture.completedFuture(known))
                .thenAccept(allowed -> {
                    if (!allowed) {
                        throw denial.get();
                    }
                });
    }

    private boolean isAllowedBySessionPolicy(Caller caller, String action, ServiceAccount session) {
        if (!(caller.principal() instanceof ServiceAccount who) || who.sessionPolicy() == null) {
            return true;
        }
        List<Tag> requested = session.chain().tags().stream()
                .map(tag -> new Tag(tag.key(), tag.value()))
                .toList();
        var keys = new CallerConditionKeys(caller, epochMillis.getAsLong(), requested);
        Verdict verdict = PolicyCache.OF_SESSIONS
                .get(who.sessionPolicy())
                .verdict(new PolicyRequest(who, action, session.roleArn(), keys));
        return verdict != Verdict.DENIED && verdict != Verdict.SILENT;
    }

    static ApiError denial(Principal caller, String action, ServiceAccount role) {
        Permission right = action.equals(ASSUME_ROLE) ? Permission.ASSUME_ROLE : Permission.TAG_SESSION;
        return ApiError.accessDenied(
                caller.arn(),
                action,
                role.roleArn(),
                "because no Role in the namespace " + role.namespace() + " grants the verb " + right.verb()
                        + " on the ServiceAccount " + role.name());
    }
}
