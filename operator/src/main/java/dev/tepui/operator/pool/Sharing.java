package dev.tepui.operator.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.TenantEntry;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.apply.PodAnnotator;
import dev.tepui.operator.apply.TenantApplier;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ActiveTenant;
import dev.tepui.operator.observe.ObservedTenants;
import dev.tepui.operator.observe.TenantObserver;
import dev.tepui.operator.plan.access.PoolAliases;
import dev.tepui.operator.plan.access.TenantPlan;
import dev.tepui.operator.plan.table.TenantAdmission;
import io.fabric8.kubernetes.api.model.Namespace;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reconciles the tenants of a pool. Called by {@link ClientAccess}. */
public record Sharing(TenantObserver observer, TenantApplier applier) {
    /**
     * The result of {@link #settle}.
     *
     * @param statuses the pool's {@code status.tenants}
     * @param awaitsMembers whether a tenant becomes active as soon as the members have loaded its key
     */
    record Outcome(
            List<PoolTenantStatus> statuses, List<ActiveTenant> active, boolean isConfirmed, boolean awaitsMembers) {}

    /** While the pool does not respond, the last decisions stay, so that no tenant loses its keys. */
    Outcome settle(
            StoragePool pool, Optional<PoolAccess> access, List<NodeStatus> members, Context<StoragePool> context) {
        if (!TenantObserver.mayHaveTenants(pool, context)) {
            return new Outcome(List.of(), List.of(), true, false);
        }
        Optional<List<TenantEntry.Holding>> accounts = access.filter(
                        found -> Member.haveSupportedVersion(pool) && !Member.areHibernated(pool))
                .flatMap(observer::accounts);
        ObservedTenants observed = observer.observe(pool, accounts.orElse(List.of()), context);
        Optional<TenantPlan> performed = accounts.flatMap(known -> observer.accountsWithKeptData(access.orElseThrow())
                        .map(withKeptData -> new TenantPlan(observed, known, withKeptData)))
                .filter(plan -> applier.tryPerform(plan, access.orElseThrow()));
        List<PoolTenantStatus> statuses =
                new ArrayList<>(performed.map(TenantPlan::statuses).orElse(Tenancy.statusesOf(pool)));
        List<ActiveTenant> active = new ArrayList<>();
        List<PoolTenantStatus> unobstructed = new ArrayList<>();
        statuses.replaceAll(status -> {
            Namespace namespace = observed.namespaces().get(status.namespace());
            if (!status.hasAccount()
                    || !observed.requests().containsKey(status.namespace())
                    || namespace == null
                    || !namespace.getMetadata().getUid().equals(status.namespaceUID())) {
                return status;
            }
            active.add(new ActiveTenant(
                    new Tenancy(PoolNames.of(pool), status.namespace()),
                    status.accountID(),
                    PoolAliases.of(observed, status.namespace())));
            if (namespace.isMarkedForDeletion()) {
                return status;
            }
            Optional<String> problem = applier.publish(pool, active.getLast(), context);
            PoolTenantStatus published = TenantAdmission.awaitingKey(
                    status.with(status.state(), problem.orElse(status.message())), pool, members);
            if (problem.isEmpty()) {
                unobstructed.add(published);
            }
            return published;
        });
        access.ifPresent(found -> PodAnnotator.publishMetricsKey(pool, found, context.getClient()));
        return new Outcome(
                statuses,
                active,
                performed.isPresent(),
                unobstructed.stream().anyMatch(tenant -> tenant.state() == PoolTenantStatus.State.Pending));
    }
}
