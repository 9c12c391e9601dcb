package dev.tepui.operator.plan.table;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.SharingConsent;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.PoolAccess;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a tenant's resources can use their pool, and explains why not. Pure. */
public final class TenantAdmission {
    private static final String KEY_NOT_LOADED = "The members have not loaded an access key of this namespace yet.";

    private TenantAdmission() {}

    /** Empty for a pool's own namespace, and for an admitted one. */
    public static Optional<TablePlan.Wait> obstacle(
            Tenancy tenancy, Optional<StoragePool> pool, Optional<PoolAccess> access) {
        if (!tenancy.isTenant() || access.isPresent()) {
            return Optional.empty();
        }
        if (isDenied(tenancy, pool)) {
            String message = pool.flatMap(tenancy::statusIn)
                    .map(PoolTenantStatus::message)
                    .orElse(SharingConsent.missing(tenancy));
            return Optional.of(new TablePlan.Wait(ConditionReason.POOL_NOT_SHARED, message));
        }
        StoragePool shared = pool.orElseThrow();
        if (Member.haveSupportedVersion(shared) && !Member.areHibernated(shared)) {
            String message = tenancy.statusIn(shared)
                    .map(PoolTenantStatus::message)
                    .orElse("The pool " + tenancy.poolName() + " has not admitted this namespace yet.");
            return Optional.of(new TablePlan.Wait(ConditionReason.CREATING, message));
        }
        String awaited = Member.areHibernated(shared)
                ? "its owner resumes it from hibernation"
                : "it has started with a supported release";
        return Optional.of(new TablePlan.Wait(
                ConditionReason.POOL_NOT_READY,
                "The pool " + tenancy.poolName() + " admits this namespace when " + awaited + "."));
    }

    /** Whether the namespace has no access, and gets none without the pool's owner. */
    public static boolean isDenied(Tenancy tenancy, Optional<StoragePool> pool) {
        return tenancy.isTenant()
                && (pool.map(found -> found.getSpec().sharing).isEmpty()
                        || pool.flatMap(tenancy::statusIn)
                                .filter(status -> !status.hasAccount())
                                .isPresent());
    }

    /** Keeps a new tenant pending until the members accept its key, so that a Ready Table can be used at once. */
    public static PoolTenantStatus awaitingKey(PoolTenantStatus admitted, StoragePool pool, List<NodeStatus> members) {
        boolean wasActive = Tenancy.statusesOf(pool).stream()
                .anyMatch(before -> before.state() == PoolTenantStatus.State.Active
                        && before.namespaceUID().equals(admitted.namespaceUID()));
        return wasActive
                        || members.stream()
                                .map(NodeStatus::access)
                                .filter(Objects::nonNull)
                                .allMatch(access -> access.accounts().contains(admitted.accountID()))
                ? admitted
                : admitted.with(
                        PoolTenantStatus.State.Pending, Objects.requireNonNullElse(admitted.message(), KEY_NOT_LOADED));
    }
}
