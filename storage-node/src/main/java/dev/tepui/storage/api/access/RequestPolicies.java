package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyRequest;
import dev.tepui.storage.model.policy.Verdict;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.Table;
import java.util.Set;

/**
 * Evaluates resource-based and session policies for the permissions that one request requires. Costs almost nothing if
 * there are no policies. Not thread-safe.
 *
 * <p>As in IAM, both kinds of policy and the RBAC permissions are combined as follows, for each required permission:
 *
 * <ol>
 *   <li>{@link #ofResource} is DENIED: denied "with an explicit deny in a resource-based policy".
 *   <li>It is SILENT, and the caller lacks the RBAC permission: denied "because no identity-based policy allows the …
 *       action".
 *   <li>{@link #ofSession} is DENIED: denied "with an explicit deny in a session policy".
 *   <li>{@code ofResource} is ALLOWED_TO_SESSION: allowed.
 *   <li>{@code ofSession} is SILENT: denied "because no session policy allows the … action".
 *   <li>Otherwise: allowed.
 * </ol>
 *
 * Only step 1 applies to the pool's own key, and not to the actions that manage policies.
 */
public final class RequestPolicies {
    /** Follows the table's ARN in the ARN of a stream. */
    private static final String STREAM = "/stream/";

    /** The pool's own key can always manage policies, so that no policy locks everyone out. */
    private static final Set<String> POLICY_MANAGEMENT =
            Set.of("dynamodb:DeleteResourcePolicy", "dynamodb:GetResourcePolicy", "dynamodb:PutResourcePolicy");

    private final RequestConditionKeys.Context context;
    private final Call call;
    private final Catalogue catalogue;
    private final boolean awaitsPlans;
    private boolean needsPlans;

    /**
     * Creates the evaluator for a parsed request.
     *
     * @param operation the operation's name, as in {@code Operations.Entry}
     * @param catalogue contains the tables' policies. A table that is missing from it may have a policy, so the latest
     *     catalogue must be used in that case. Not used for a permission with a plan, which has its own table
     * @param nowMillis the current time in epoch milliseconds
     * @param awaitsPlans whether the operation has yet to compile its plans. Verdicts are then the most favourable that
     *     any plan can get
     */
    RequestPolicies(String operation, Call call, Catalogue catalogue, long nowMillis, boolean awaitsPlans) {
        this.context = new RequestConditionKeys.Context(operation, call, nowMillis);
        this.call = call;
        this.catalogue = catalogue;
        this.awaitsPlans = awaitsPlans;
    }

    /** Whether a verdict so far depends on the plans, which must then be authorized too. */
    boolean needsPlans() {
        return needsPlans;
    }

    /**
     * Whether a policy would deny PutResourcePolicy to the caller of a request, regardless of the request itself.
     *
     * @param resource the ARN of the table or of its stream
     */
    public static boolean locksOut(Policy policy, Call call, Table table, String resource, long nowMillis) {
        String action = "dynamodb:PutResourcePolicy";
        RequiredPermission demand = new RequiredPermission(action, resource, null, null);
        PolicyRequest question = new PolicyRequest(
                call.caller().principal(),
                action,
                resource,
                new RequestConditionKeys(new RequestConditionKeys.Context("", call, nowMillis), demand, table, false));
        return !isExempt(call, action) && policy.verdict(question) == Verdict.DENIED;
    }

    private static boolean isExempt(Call call, String action) {
        return call.caller().principal() instanceof Principal.Root && POLICY_MANAGEMENT.contains(action);
    }

    /** The verdict of the policy of the table or stream that the permission refers to; SILENT if it has none. */
    Verdict ofResource(RequiredPermission demand) {
        Table table = tableOf(demand);
        String policy = table == null
                ? null
                : PolicyChange.present(table.definition(), demand.resource().contains(STREAM));
        if (policy == null || isExempt(call, demand.action())) {
            return Verdict.SILENT;
        }
        return ask(
                PolicyCache.OF_RESOURCES.get(policy),
                demand,
                demand.isForeignTo(call.caller().principal()));
    }

    /** The verdict of the caller's session policy; ALLOWED if there is none. */
    Verdict ofSession(RequiredPermission demand) {
        Policy policy = sessionPolicy(call);
        return policy == null ? Verdict.ALLOWED : ask(policy, demand, false);
    }

    /** The session policy of a request's caller, or null. */
    static Policy sessionPolicy(Call call) {
        return call.caller().principal() instanceof Principal.ServiceAccount account && account.sessionPolicy() != null
                ? PolicyCache.OF_SESSIONS.get(account.sessionPolicy())
                : null;
    }

    private Table tableOf(RequiredPermission demand) {
        if (demand.plan() != null) {
            return demand.plan().table();
        }
        if (demand.table() == null) {
            return null;
        }
        // The stream of a deleted table keeps that table's policy, also if another table has the name now.
        int stream = demand.resource().indexOf(STREAM);
        Table former = stream < 0
                ? null
                : catalogue.withStream(demand.table(), demand.resource().substring(stream + STREAM.length()));
        return former == null ? catalogue.get(demand.table()) : catalogue.newestGenerationOf(former);
    }

    private Verdict ask(Policy policy, RequiredPermission demand, boolean crossesAccounts) {
        RequestConditionKeys keys = new RequestConditionKeys(context, demand, tableOf(demand), awaitsPlans);
        Verdict verdict = policy.verdict(new PolicyRequest(
                call.caller().principal(), demand.action(), demand.resource(), keys, crossesAccounts));
        needsPlans |= keys.needsPlan();
        return verdict;
    }
}
