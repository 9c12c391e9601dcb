package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.SharingConsent;
import dev.tepui.operator.naming.Tenancy;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;

/** The shared pool for namespaces without a default pool of their own; empty if the chart names none. */
public record DefaultSharedPool(Optional<PoolNames> names) {
    /** A namespace's part of that pool, and whether its owner consents. */
    public record Offer(Tenancy tenancy, boolean hasConsent) {}

    /** Parses {@code namespace/name}. */
    public static DefaultSharedPool parse(Optional<String> setting) {
        return new DefaultSharedPool(setting.map(text -> {
            String[] parts = text.split("/");
            if (parts.length != 2) {
                throw new IllegalArgumentException("TEPUI_DEFAULT_POOL_SHARED must be namespace/name, not " + text);
            }
            return new PoolNames(parts[0], parts[1]);
        }));
    }

    boolean is(PoolNames pool) {
        return names.filter(pool::equals).isPresent();
    }

    /** Empty unless the Table lacks its default pool, and could use the shared one instead. */
    public Optional<Offer> offerFor(ObservedTable observed, Context<Table> context) {
        Table table = observed.table();
        String namespace = table.getMetadata().getNamespace();
        boolean lacksDefault = observed.pool().isEmpty()
                && Tenancy.of(table).reference() == null
                && (table.getSpec().poolRef == null || table.getSpec().poolRef.namespace() == null);
        return names.filter(pool -> lacksDefault)
                .map(pool -> new Tenancy(pool, namespace))
                .map(tenancy -> new Offer(tenancy, hasConsent(tenancy, context)));
    }

    private static boolean hasConsent(Tenancy tenancy, Context<Table> context) {
        return TenantObserver.cache(StoragePool.class, context)
                .get(new ResourceID(tenancy.pool().name(), tenancy.pool().namespace()))
                .filter(pool -> !tenancy.isTenant()
                        || SharingConsent.isGiven(
                                pool,
                                context.getClient()
                                        .namespaces()
                                        .withName(tenancy.namespace())
                                        .require()))
                .isPresent();
    }
}
