package dev.tepui.operator.observe;

import dev.tepui.admin.KeptState;
import dev.tepui.admin.TenantEntry;
import dev.tepui.crd.v1alpha1.PoolSharing;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tenants of a pool, in the Kubernetes API and in the pool's registry. */
public record TenantObserver(NodeClient nodes, DefaultSharedPool defaultPool) {
    /** Whether the pool is shared, or may have been. Other pools cause no calls. */
    public static boolean mayHaveTenants(StoragePool pool, Context<StoragePool> context) {
        return pool.getSpec().sharing != null
                || !Tenancy.statusesOf(pool).isEmpty()
                || !services(PoolNames.of(pool), context).isEmpty();
    }

    /** The key of a pool in the caches. */
    public static ResourceID idOf(PoolNames pool) {
        return new ResourceID(pool.name(), pool.namespace());
    }

    /** Triggers the resources that use a pool when it changes. */
    public static <T extends HasMetadata> InformerEventSource<StoragePool, T> pools(
            Class<T> type,
            Function<T, PoolNames> poolOf,
            OnUpdateFilter<StoragePool> filter,
            EventSourceContext<T> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(StoragePool.class, type)
                        .withSecondaryToPrimaryMapper(pool -> context.getPrimaryCache()
                                .list(user -> poolOf.apply(user).equals(PoolNames.of(pool)))
                                .map(ResourceID::fromResource)
                                .collect(Collectors.toSet()))
                        .withPrimaryToSecondaryMapper((T user) -> Set.of(idOf(poolOf.apply(user))))
                        .withOnUpdateFilter(filter)
                        .build(),
                context);
    }

    /** The pools that may read an object: those of its namespace, and the shared ones. */
    public static Set<ResourceID> poolsFor(HasMetadata object, EventSourceContext<StoragePool> context) {
        return context.getPrimaryCache()
                .list(pool -> pool.getSpec().sharing != null
                        || pool.getMetadata()
                                .getNamespace()
                                .equals(object.getMetadata().getNamespace()))
                .map(ResourceID::fromResource)
                .collect(Collectors.toSet());
    }

    /** Empty while the pool cannot report its accounts. Its own conditions give the reason. */
    public Optional<List<TenantEntry.Holding>> accounts(PoolAccess access) {
        return nodes.accounts(access).result();
    }

    /** The accounts that have kept tables or backups, by their latest deletion, newest first; empty as above. */
    public Optional<List<String>> accountsWithKeptData(PoolAccess access) {
        return nodes.keptOfAllAccounts(access)
                .result()
                .map(all -> all.reversed().stream()
                        .map(KeptState::account)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
    }

    /** Lists the namespaces at the API server, because a stale UID would give a new namespace an old account. */
    public ObservedTenants observe(StoragePool pool, List<TenantEntry.Holding> accounts, Context<StoragePool> context) {
        PoolNames names = PoolNames.of(pool);
        Map<String, List<Table>> tables = byNamespace(cache(Table.class, context)
                .list(table -> Tenancy.of(table).pool().equals(names)));
        Set<String> wanting = new TreeSet<>(tables.keySet());
        Map<String, List<Service>> own = services(names, context);
        wanting.addAll(own.keySet());
        boolean isDefault = defaultPool.is(names);
        if (isDefault) {
            // Any user can run a pool, so only that of the cluster's administrator may name namespaces itself.
            Optional.ofNullable(pool.getSpec().sharing)
                    .map(PoolSharing::tenants)
                    .orElse(List.of())
                    .forEach(listed -> wanting.add(listed.namespace()));
            accounts.stream()
                    .map(TenantEntry.Holding::tenant)
                    .filter(tenant -> tenant.state() == TenantEntry.State.RECOVERED)
                    .forEach(tenant -> wanting.add(tenant.namespace()));
        }
        // A Backup needs the account to delete its backup, and a namespace's deletion can remove the Service first.
        for (Tenancy tenancy : Tenancy.allOf(pool)) {
            if (tenancy.isTenant() && !wanting.contains(tenancy.namespace()) && hasBackups(tenancy, context)) {
                wanting.add(tenancy.namespace());
            }
        }
        wanting.remove(names.namespace());
        Map<String, List<HasMetadata>> others = byNamespace(Stream.concat(
                cache(Service.class, context).list(service -> !Labels.leadsTo(service, names)),
                context.getPrimaryCache().list()));
        Map<String, ObservedTenants.Request> requests = new TreeMap<>();
        wanting.forEach(namespace -> requests.put(
                namespace,
                new ObservedTenants.Request(
                        tables.getOrDefault(namespace, List.of()),
                        names(own.get(namespace)),
                        names(others.get(namespace)))));
        Map<String, Namespace> namespaces = context.getClient().namespaces().list().getItems().stream()
                .collect(Collectors.toMap(namespace -> namespace.getMetadata().getName(), namespace -> namespace));
        return new ObservedTenants(pool, isDefault, namespaces, requests);
    }

    /** Reads the Kubernetes API, which is rarely necessary, instead of caching all Backups a second time. */
    private static boolean hasBackups(Tenancy tenancy, Context<StoragePool> context) {
        return PersistentVolumes.ifPermitted(() -> BackupObserver.resourcesOf(tenancy, context.getClient()))
                .filter(backups -> !backups.isEmpty())
                .isPresent();
    }

    private static Map<String, List<Service>> services(PoolNames pool, Context<StoragePool> context) {
        return byNamespace(cache(Service.class, context).list(service -> Labels.leadsTo(service, pool)));
    }

    private static <T extends HasMetadata> Map<String, List<T>> byNamespace(Stream<T> objects) {
        return objects.collect(
                Collectors.groupingBy(object -> object.getMetadata().getNamespace()));
    }

    private static Set<String> names(List<? extends HasMetadata> objectsOrNull) {
        return objectsOrNull == null
                ? Set.of()
                : objectsOrNull.stream()
                        .map(object -> object.getMetadata().getName())
                        .collect(Collectors.toSet());
    }

    /** The cache of the reconciler's only informer of a type. */
    @SuppressWarnings("unchecked") // an informer is a cache of its type
    public static <T extends HasMetadata> ResourceCache<T> cache(Class<T> type, Context<?> context) {
        return (ResourceCache<T>) context.eventSourceRetriever().getEventSourceFor(type);
    }
}
