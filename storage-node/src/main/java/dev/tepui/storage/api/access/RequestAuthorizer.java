package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.AccountScope;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.PlanAuthorizer;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.model.policy.Verdict;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Authorizes requests by Kubernetes RBAC and by policies, as IAM does by identity-based and resource-based policies.
 * The pool's own key may do everything that no policy explicitly denies. Unauthenticated clients pass: where
 * authentication is required, {@link Authentication} has already rejected them.
 *
 * <p>Actions and resources are authorized before the operation starts, so a client without access learns nothing about
 * a table. If a policy has conditions on items, the decision is repeated for the operation's compiled plans.
 */
public final class RequestAuthorizer implements Authorization {
    private static final CompletableFuture<Void> PERMITTED = CompletableFuture.completedFuture(null);

    /** The operations that a policy can allow to another account. Source: the DynamoDB Developer Guide. */
    private static final Set<String> CROSS_ACCOUNT = Set.of(
            "BatchGetItem",
            "BatchWriteItem",
            "DeleteItem",
            "DeleteTable",
            "DescribeStream",
            "DescribeTable",
            "GetItem",
            "GetRecords",
            "GetShardIterator",
            "ListTagsOfResource",
            "PutItem",
            "Query",
            "Scan",
            "TagResource",
            "TransactGetItems",
            "TransactWriteItems",
            "UntagResource",
            "UpdateItem",
            "UpdateTable");

    private final RequiredPermissions demands;
    private final GrantCache rights;
    private final RoleTrust trust;
    private final Supplier<Catalogue> known;
    private final Supplier<CompletionStage<Catalogue>> latest;
    private final LongSupplier epochMillis;

    /**
     * Creates the authorizer of one pool.
     *
     * @param known this node's copy of the catalogue, which contains the tables' policies
     * @param latest fetches the pool's latest catalogue
     * @param region the region in ARNs
     */
    public RequestAuthorizer(
            GrantCache rights,
            Supplier<Catalogue> known,
            Supplier<CompletionStage<Catalogue>> latest,
            String region,
            LongSupplier epochMillis) {
        this.demands = new RequiredPermissions(region);
        this.rights = rights;
        this.trust = new RoleTrust(rights, this::tenants, epochMillis);
        this.known = known;
        this.latest = latest;
        this.epochMillis = epochMillis;
    }

    /** Decides on AssumeRole, with the same permissions that later end its sessions. */
    public Roles roles() {
        return trust;
    }

    @Override
    public CompletionStage<Void> verifySession(Principal principal) {
        return trust.verify(principal);
    }

    @Override
    public Tenants tenants() {
        return known.get().tenants();
    }

    @Override
    public CompletionStage<Tenants> latestTenants() {
        return latest.get().thenApply(Catalogue::tenants);
    }

    @Override
    public CompletionStage<PlanAuthorizer> permit(Call call, Operations.Entry entry) {
        if (call.caller().principal() instanceof Principal.Anonymous) {
            return CompletableFuture.completedFuture(null);
        }
        try {
            List<RequiredPermission> wanted = demands.of(entry.name(), call);
            if (BulkOperationScope.appliesTo(entry.name())) {
                return latest.get()
                        .thenCompose(newer -> authorizeRequest(
                                call, entry.name(), BulkOperationScope.narrow(wanted, call, newer), newer));
            }
            Catalogue catalogue = known.get();
            for (RequiredPermission demand : wanted) {
                if (demand.table() != null && catalogue.get(demand.table()) == null) {
                    // A table that was just created may have a policy.
                    return latest.get().thenCompose(newer -> authorizeRequest(call, entry.name(), wanted, newer));
                }
            }
            return authorizeRequest(call, entry.name(), wanted, catalogue);
        } catch (RuntimeException rejected) {
            return CompletableFuture.failedFuture(rejected);
        }
    }

    static boolean worksAcrossAccounts(String operation) {
        return CROSS_ACCOUNT.contains(operation);
    }

    private CompletionStage<PlanAuthorizer> authorizeRequest(
            Call call, String operation, List<RequiredPermission> wanted, Catalogue catalogue) {
        for (RequiredPermission demand : wanted) {
            if (call.caller().principal().isReadOnly() && !demand.onlyReads()) {
                throw denied(call.caller().principal(), demand, "because the session is read-only");
            }
            if (demand.isForeignTo(call.caller().principal())
                    && !(worksAcrossAccounts(operation) && catalogue.tenants().isActive(Account.of(demand.table())))) {
                throw notGranted(call.caller().principal(), demand);
            }
        }
        RequestPolicies policies =
                new RequestPolicies(operation, call, catalogue, epochMillis.getAsLong(), demands.hasPlans(operation));
        return decide(call.caller().principal(), wanted, policies)
                .thenApply(permitted -> policies.needsPlans() ? plans -> authorizePlans(call, operation, plans) : null);
    }

    private CompletionStage<Void> authorizePlans(Call call, String operation, List<ItemPlan> plans) {
        try {
            return decide(
                    call.caller().principal(),
                    plans.stream().map(plan -> demands.of(operation, plan)).toList(),
                    new RequestPolicies(operation, call, null, epochMillis.getAsLong(), false));
        } catch (RuntimeException denied) {
            return CompletableFuture.failedFuture(denied);
        }
    }

    /** Ignores the session policy, which is enforced on the item requests themselves. */
    @Override
    public CompletionStage<Void> permit(Caller caller, ItemAccessKind use, String tableOrNull) {
        if (caller.principal().isReadOnly() && use == ItemAccessKind.PUT) {
            return CompletableFuture.failedFuture(ApiError.accessDenied(
                    caller.principal().arn(), use.text(), "any table", "because the session is read-only"));
        }
        if (!(caller.principal() instanceof ServiceAccount who)) {
            return PERMITTED;
        }
        Catalogue catalogue = known.get();
        if (tableOrNull == null) {
            return new ItemAccessCheck(rights, who, use).permit(catalogue.tablesOf(who.account()));
        }
        String name = AccountScope.confinedTo(who.account()).table(tableOrNull);
        return catalogue.get(name) != null
                ? new ItemAccessCheck(rights, who, use).permit(name, catalogue.get(name))
                : latest.get()
                        .thenCompose(newer -> new ItemAccessCheck(rights, who, use).permit(name, newer.get(name)));
    }

    /** Throws the denial synchronously if no review is needed. */
    private CompletionStage<Void> decide(Principal caller, List<RequiredPermission> wanted, RequestPolicies policies) {
        List<RequiredPermission> unsettled = null;
        for (RequiredPermission demand : wanted) {
            Verdict ofResource = policies.ofResource(demand);
            if (demand.isForeignTo(caller) && (ofResource == Verdict.SILENT || ofResource == Verdict.DENIED)) {
                throw notGranted(caller, demand);
            }
            if (ofResource == Verdict.DENIED) {
                throw denied(caller, demand, "with an explicit deny in a resource-based policy");
            }
            if (!(caller instanceof ServiceAccount who)) {
                continue;
            }
            boolean needsNoRight = ofResource != Verdict.SILENT || demand.right() == null;
            Boolean allowed = needsNoRight ? Boolean.TRUE : rights.cachedDecision(who, grant(who, demand));
            if (Boolean.FALSE.equals(allowed)) {
                throw denied(who, demand, allowedByNo("identity-based", demand));
            }
            if (allowed == null) {
                unsettled = unsettled == null ? new ArrayList<>() : unsettled;
                unsettled.add(demand);
            } else {
                checkSession(who, demand, policies, ofResource == Verdict.ALLOWED_TO_SESSION);
            }
        }
        return unsettled == null ? PERMITTED : ask((ServiceAccount) caller, unsettled, policies);
    }

    /**
     * Denies what the session policy does not allow. The creator of a session chooses what its policy tests about
     * tables, so the result is revealed only to callers that may use those tables.
     */
    private static void checkSession(
            ServiceAccount who, RequiredPermission demand, RequestPolicies policies, boolean isNamed) {
        Verdict ofSession = policies.ofSession(demand);
        if (ofSession == Verdict.DENIED) {
            throw denied(who, demand, "with an explicit deny in a session policy");
        }
        if (ofSession == Verdict.SILENT && !isNamed) {
            throw denied(who, demand, allowedByNo("session", demand));
        }
    }

    private CompletionStage<Void> ask(
            ServiceAccount who, List<RequiredPermission> unsettled, RequestPolicies policies) {
        CompletableFuture<?>[] responses = unsettled.stream()
                .map(demand -> rights.ask(who, grant(who, demand)).thenAccept(allowed -> {
                    if (!allowed) {
                        throw denied(who, demand, allowedByNo("identity-based", demand));
                    }
                }))
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(responses)
                .thenRun(() -> unsettled.forEach(demand -> checkSession(who, demand, policies, false)));
    }

    private static Grant grant(ServiceAccount who, RequiredPermission demand) {
        return demand.right().isOfOneTable() && demand.table() != null
                ? new Grant(demand.right(), demand.table())
                : Grant.onAll(demand.right(), who.account());
    }

    private static String allowedByNo(String kind, RequiredPermission demand) {
        return "because no " + kind + " policy allows the " + demand.action() + " action";
    }

    /** The only denial across accounts, so that it reveals nothing about the table or its account. */
    private static ApiError notGranted(Principal who, RequiredPermission demand) {
        return denied(who, demand, allowedByNo("resource-based", demand));
    }

    private static ApiError denied(Principal who, RequiredPermission demand, String why) {
        return ApiError.accessDenied(who.arn(), demand.action(), demand.resource(), why);
    }
}
