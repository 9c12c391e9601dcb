package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of a pool that belongs to one namespace: the pool's own namespace, or a tenant. */
public record Tenancy(PoolNames pool, String namespace) {
    public static Tenancy ofOwner(PoolNames pool) {
        return new Tenancy(pool, pool.namespace());
    }

    public static Tenancy of(Table table) {
        return of(table, table.getSpec().poolRef);
    }

    public static Tenancy of(Backup backup) {
        return of(backup, backup.getSpec().poolRef);
    }

    public static Tenancy of(BackupSchedule schedule) {
        return of(schedule, schedule.getSpec().poolRef);
    }

    private static Tenancy of(HasMetadata resource, PoolReference referenceOrNull) {
        String namespace = resource.getMetadata().getNamespace();
        PoolReference reference =
                PoolReference.of(namespace, resource.getMetadata().getAnnotations(), referenceOrNull);
        return new Tenancy(new PoolNames(reference.namespace(), reference.name()), namespace);
    }

    /** The owner's part, followed by those of the active tenants. */
    public static List<Tenancy> allOf(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        Stream<Tenancy> tenants = statusesOf(pool).stream()
                .filter(tenant -> tenant.state() == PoolTenantStatus.State.Active)
                .map(tenant -> new Tenancy(names, tenant.namespace()));
        return Stream.concat(Stream.of(ofOwner(names)), tenants).toList();
    }

    /** The pool's {@code status.tenants}; never null. */
    public static List<PoolTenantStatus> statusesOf(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.tenants)
                .orElse(List.of());
    }

    public boolean isTenant() {
        return !namespace.equals(pool.namespace());
    }

    /** What the pool has decided about the namespace; empty if it has not. */
    public Optional<PoolTenantStatus> statusIn(StoragePool shared) {
        return statusesOf(shared).stream()
                .filter(tenant -> tenant.namespace().equals(namespace))
                .filter(tenant -> tenant.state() != PoolTenantStatus.State.Retired
                        && tenant.state() != PoolTenantStatus.State.Recovered)
                .findFirst();
    }

    public boolean isAdmittedBy(StoragePool shared) {
        return !isTenant()
                || statusIn(shared)
                        .filter(tenant -> tenant.state() == PoolTenantStatus.State.Active)
                        .isPresent();
    }

    /** A name of this namespace as the members store it. */
    public String storedName(StoragePool shared, String name) {
        return isTenant()
                ? qualify(statusIn(shared).map(PoolTenantStatus::accountID).orElse(""), name)
                : name;
    }

    /** See docs/decisions/tenancy.md. */
    public static String qualify(String account, String name) {
        return account + "~" + name;
    }

    /** The {@code poolRef} of a resource in this namespace; null for the default pool. */
    public PoolReference reference() {
        if (isTenant()) {
            return new PoolReference(pool.name(), pool.namespace());
        }
        return PoolNames.DEFAULT_POOL.equals(pool.name()) ? null : new PoolReference(pool.name());
    }

    /** The pool as messages and statuses in this namespace name it. */
    public String poolName() {
        return isTenant() ? pool.namespace() + "/" + pool.name() : pool.name();
    }
}
