package dev.tepui.operator.apply;

import dev.tepui.admin.TenantEntry;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AliasObjects;
import dev.tepui.operator.desired.ClientSecret;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.AccessObserver;
import dev.tepui.operator.observe.ActiveTenant;
import dev.tepui.operator.observe.TenantObserver;
import dev.tepui.operator.plan.access.TenantPlan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jboss.logging.Logger;

/** Writes a shared pool's registry of accounts, and the objects that its tenants need in their namespaces. */
public record TenantApplier(NodeClient nodes, IntFunction<byte[]> random) {
    private static final Logger LOG = Logger.getLogger(TenantApplier.class);

    /** Returns whether the pool has confirmed all of the plan. It stops at the first step that fails. */
    public boolean tryPerform(TenantPlan plan, PoolAccess access) {
        for (String account : plan.removals()) {
            LOG.infof("removing the account of a deleted namespace pool=%s account=%s", access.pool(), account);
            if (!isConfirmed(nodes.deleteAccount(access, account), access)) {
                return false;
            }
        }
        for (TenantEntry entry : plan.changes()) {
            LOG.infof(
                    "updating a tenant pool=%s namespace=%s account=%s state=%s",
                    access.pool(), entry.namespace(), entry.account(), entry.state());
            if (!isConfirmed(nodes.putAccount(access, entry), access)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isConfirmed(NodeResponse<Void> response, PoolAccess access) {
        if (response instanceof NodeResponse.Ok<Void>) {
            return true;
        }
        LOG.warnf("cannot update the tenants pool=%s reason=%s", access.pool(), response.describe());
        return false;
    }

    /** Writes what is missing, and never overwrites a user's object. Returns the first problem. */
    public Optional<String> publish(StoragePool pool, ActiveTenant tenant, Context<StoragePool> context) {
        List<HasMetadata> writes = new ArrayList<>();
        tenant.aliases()
                .forEach(alias -> writes.addAll(
                        outdated(pool, new PoolNames(tenant.tenancy().namespace(), alias), context)));
        List<String> problems = new ArrayList<>();
        for (HasMetadata object : writes) {
            TenantCalls.attempt(tenant.tenancy(), () -> write(object, context.getClient()))
                    .ifPresent(reason -> problems.add(
                            "The operator cannot write the " + PoolApplier.describe(object) + ": " + reason));
        }
        return problems.stream().findFirst();
    }

    private List<HasMetadata> outdated(StoragePool pool, PoolNames alias, Context<StoragePool> context) {
        PoolNames names = PoolNames.of(pool);
        AliasObjects objects = new AliasObjects(names, alias);
        List<HasMetadata> outdated = new ArrayList<>();
        Optional<String> image = context.getSecondaryResourcesAsStream(StatefulSet.class)
                .min(Comparator.comparing(set -> set.getMetadata().getName()))
                .map(set -> set.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getImage());
        Service service = objects.service(pool, image);
        Service existing = TenantObserver.cache(Service.class, context)
                .get(ResourceID.fromResource(service))
                .orElse(null);
        if (existing == null) {
            outdated.add(service);
        } else if (Labels.leadsTo(existing, names)
                && !existing.getMetadata()
                        .getAnnotations()
                        .entrySet()
                        .containsAll(service.getMetadata().getAnnotations().entrySet())) {
            outdated.add(existing.edit()
                    .editMetadata()
                    .addToAnnotations(service.getMetadata().getAnnotations())
                    .endMetadata()
                    .build());
        }
        if (!AccessObserver.hasAccountKey(alias, context)) {
            outdated.add(ClientSecret.of(pool, alias, ClientSecret.Pair.random(random)));
        }
        Cache<ConfigMap> bundles = TenantObserver.cache(ConfigMap.class, context);
        bundles.get(new ResourceID(names.cas(), names.namespace()))
                .map(objects::authorities)
                .ifPresent(wanted -> {
                    ConfigMap present =
                            bundles.get(ResourceID.fromResource(wanted)).orElse(null);
                    if (present == null) {
                        outdated.add(wanted);
                    } else if (Labels.leadsTo(present, names)
                            && !wanted.getData().equals(present.getData())) {
                        outdated.add(present.edit().withData(wanted.getData()).build());
                    }
                });
        return outdated;
    }

    private static void write(HasMetadata object, KubernetesClient client) {
        if (object.getMetadata().getResourceVersion() != null) {
            client.resource(object).update();
        } else if (!ApiWrites.tryCreate(object, client)
                && !Labels.isManagedByOperator(client.resource(object).require())) {
            throw new KubernetesClientException(new StatusBuilder()
                    .withCode(HttpURLConnection.HTTP_CONFLICT)
                    .withMessage("another object has its name")
                    .build());
        }
    }
}
