package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedCredentials;
import dev.tepui.operator.plan.access.KeyProblem;
import dev.tepui.operator.plan.access.RuntimeSecretPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Maintains the runtime Secrets of a pool's function sinks, and removes the objects that no function needs. */
public final class FunctionApplier {
    private static final Logger LOG = Logger.getLogger(FunctionApplier.class);

    private final Supplier<String> newToken;

    /** @param newToken generates an unguessable token */
    public FunctionApplier(Supplier<String> newToken) {
        this.newToken = newToken;
    }

    /** Writes any changes, and nothing otherwise. Returns the Secrets that the Kubernetes API rejected. */
    public List<KeyProblem> apply(
            StoragePool pool, List<ObservedCredentials> namespaces, Context<StoragePool> context) {
        KubernetesClient client = context.getClient();
        List<KeyProblem> problems = new ArrayList<>();
        namespaces.forEach(observed ->
                problems.addAll(perform(PoolNames.of(pool), RuntimeSecretPlan.of(observed, newToken), client)));
        if (namespaces.stream().noneMatch(ObservedCredentials::hasFunctionSinks)) {
            String name = PoolNames.of(pool).lambdaService();
            Stream.<HasMetadata>concat(
                            context.getSecondaryResourcesAsStream(Service.class),
                            context.getSecondaryResourcesAsStream(NetworkPolicy.class))
                    .filter(object -> name.equals(object.getMetadata().getName()))
                    .forEach(object -> PoolApplier.delete(object, client));
        }
        return problems;
    }

    private static List<KeyProblem> perform(PoolNames pool, RuntimeSecretPlan plan, KubernetesClient client) {
        List<KeyProblem> problems = new ArrayList<>();
        for (Secret secret : plan.write()) {
            TenantCalls.writeUnlessRejected(pool, secret, () -> write(secret, client))
                    .map(reported -> new KeyProblem(
                            secret, "The Kubernetes API rejected this runtime Secret of a function sink. " + reported))
                    .ifPresent(problems::add);
        }
        plan.delete()
                .forEach(secret -> TenantCalls.attempt(
                        new Tenancy(pool, secret.getMetadata().getNamespace()),
                        () -> PoolApplier.delete(secret, client)));
        return problems;
    }

    /** Only the observed version is overwritten. A concurrent change triggers another reconcile. */
    private static void write(Secret secret, KubernetesClient client) {
        LOG.infof(
                "writing the runtime Secret of a function sink namespace=%s secret=%s",
                secret.getMetadata().getNamespace(), secret.getMetadata().getName());
        if (secret.getMetadata().getResourceVersion() == null) {
            ApiWrites.tryCreate(secret, client);
            return;
        }
        ApiWrites.attempt(
                () -> client.resource(secret).update(),
                HttpURLConnection.HTTP_CONFLICT,
                HttpURLConnection.HTTP_NOT_FOUND);
    }
}
