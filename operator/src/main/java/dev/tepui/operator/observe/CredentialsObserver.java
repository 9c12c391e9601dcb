package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.SecretReference;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.processing.GroupVersionKind;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.SecondaryToPrimaryMapper;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches and reads the Secrets with credentials for external systems. They are watched as generic resources, because a
 * pool's typed Secret informer covers only the operator's own objects.
 */
public final class CredentialsObserver {
    private static final String SECRETS = "external-credentials";

    private CredentialsObserver() {}

    /** Triggers the Tables that reference a changed Secret. */
    public static InformerEventSource<GenericKubernetesResource, Table> secretsOfTables(
            EventSourceContext<Table> context) {
        return secrets(
                Table.class,
                context,
                secret -> context.getPrimaryCache()
                        .list(
                                secret.getMetadata().getNamespace(),
                                table -> SecretReference.of(table).stream()
                                        .anyMatch(reference -> reference
                                                .secret()
                                                .equals(secret.getMetadata().getName())))
                        .map(ResourceID::fromResource)
                        .collect(Collectors.toSet()));
    }

    /** Triggers the pools that may use a changed Secret. */
    public static InformerEventSource<GenericKubernetesResource, StoragePool> secretsOfPools(
            EventSourceContext<StoragePool> context) {
        return secrets(StoragePool.class, context, secret -> TenantObserver.poolsFor(secret, context));
    }

    /** Triggers a pool when a Table is created, when its references or protection change, and when a tenant's goes. */
    public static InformerEventSource<Table, StoragePool> tablesOfPools(EventSourceContext<StoragePool> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(Table.class, StoragePool.class)
                        .withSecondaryToPrimaryMapper(table -> Set.of(TenantObserver.idOf(TableObserver.poolOf(table))))
                        .withPrimaryToSecondaryMapper((StoragePool pool) -> Set.of())
                        .withOnUpdateFilter(
                                (now, before) -> !SecretReference.of(now).equals(SecretReference.of(before))
                                        || !Tenancy.of(now).equals(Tenancy.of(before))
                                        || PoolContent.ofResource(now) != PoolContent.ofResource(before))
                        .withOnDeleteFilter((table, stateUnknown) ->
                                !SecretReference.of(table).isEmpty()
                                        || Tenancy.of(table).isTenant())
                        .build(),
                context);
    }

    private static <P extends HasMetadata> InformerEventSource<GenericKubernetesResource, P> secrets(
            Class<P> type, EventSourceContext<P> context, SecondaryToPrimaryMapper<GenericKubernetesResource> users) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(new GroupVersionKind("", "v1", "Secret"), type)
                        .withName(SECRETS)
                        .withLabelSelector(Labels.EXTERNAL_CREDENTIALS + "=true")
                        .withSecondaryToPrimaryMapper(users)
                        .withPrimaryToSecondaryMapper((P primary) -> Set.of())
                        .build(),
                context);
    }

    /** Observes what a pool needs for each namespace. Requires {@link #secretsOfPools} and {@link #tablesOfPools}. */
    public static Function<Tenancy, ObservedCredentials> observe(StoragePool pool, Context<StoragePool> context) {
        Map<Tenancy, List<Table>> all = TenantObserver.cache(Table.class, context)
                .list(table -> TableObserver.poolOf(table).equals(PoolNames.of(pool)))
                .collect(Collectors.groupingBy(Tenancy::of));
        return tenancy -> {
            List<Table> tables = all.getOrDefault(tenancy, List.of());
            Stream<SecretReference> generated = tables.stream()
                    .flatMap(table -> SecretReference.of(table).stream())
                    .filter(SecretReference::isGenerated);
            return new ObservedCredentials(tables, secrets(tenancy.namespace(), generated, context));
        };
    }

    /** Observes what determines the problems of one Table. Requires {@link #secretsOfTables}. */
    public static ObservedCredentials observe(Table table, Context<Table> context) {
        List<SecretReference> references = SecretReference.of(table);
        if (references.isEmpty()) {
            return new ObservedCredentials(List.of(), Map.of());
        }
        Tenancy tenancy = Tenancy.of(table);
        List<Table> tables = context.getPrimaryCache()
                .list(tenancy.namespace(), other -> Tenancy.of(other).equals(tenancy))
                .toList();
        return new ObservedCredentials(tables, secrets(tenancy.namespace(), references.stream(), context));
    }

    /** @param lookedUp the Secrets to read from the API server unless they are cached, since they may lack the label */
    @SuppressWarnings("unchecked") // an informer is a cache of its type
    private static Map<String, Secret> secrets(String namespace, Stream<SecretReference> lookedUp, Context<?> context) {
        ResourceCache<GenericKubernetesResource> labelled = (ResourceCache<GenericKubernetesResource>)
                context.eventSourceRetriever().getEventSourceFor(GenericKubernetesResource.class, SECRETS);
        Map<String, Secret> secrets = new HashMap<>();
        labelled.list(namespace, any -> true).forEach(resource -> {
            Secret secret = new Secret();
            secret.setMetadata(resource.getMetadata());
            secret.setType(resource.get("type"));
            secret.setData(Objects.requireNonNullElse(resource.<Map<String, String>>get("data"), Map.of()));
            secrets.put(resource.getMetadata().getName(), secret);
        });
        lookedUp.forEach(reference -> secrets.computeIfAbsent(
                reference.secret(),
                name -> context.getClient()
                        .secrets()
                        .inNamespace(namespace)
                        .withName(name)
                        .get()));
        return secrets;
    }
}
