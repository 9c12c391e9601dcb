package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolNetworkPolicy;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The desired Kubernetes objects of a pool.
 *
 * @param adminSecret the admin Secret without its token
 * @param shared the ConfigMap, Services and NetworkPolicy, in dependency order
 * @param disruptionBudget empty if there should be none
 * @param statefulSets one per running zone; empty while the pods of a new pool could not run
 * @param tls the desired TLS state
 * @param problems the reasons why pods could not run as specified; existing pods then keep their template
 */
public record DesiredPool(
        Secret adminSecret,
        List<HasMetadata> shared,
        Optional<PodDisruptionBudget> disruptionBudget,
        List<StatefulSet> statefulSets,
        DesiredTls tls,
        List<String> problems) {

    /**
     * Computes the desired objects of a pool.
     *
     * @param existing the existing StatefulSets, by name
     * @param missing sentences that describe missing dependencies of the pods
     */
    public static DesiredPool of(
            StoragePool pool,
            NodeDefaults defaults,
            DesiredTls tls,
            Map<String, StatefulSet> existing,
            List<String> missing) {
        PodSettings wanted = PodSettings.of(pool, defaults, tls, existing.values());
        List<String> problems = new ArrayList<>(PodProblems.of(wanted));
        problems.addAll(missing);
        boolean podsStay = !problems.isEmpty() && !existing.isEmpty();
        PodSettings settings =
                podsStay ? wanted.withResourcesOf(existing.values().iterator().next()) : wanted;
        List<StatefulSet> statefulSets = PoolShape.of(pool).runningZones().stream()
                .filter(zone -> problems.isEmpty() || podsStay)
                .map(zone -> {
                    Optional<StatefulSet> found = existing(pool, zone.name(), existing);
                    StatefulSet made = StorageNodeStatefulSet.of(pool, zone, settings, defaults, found);
                    return found.filter(keeps -> podsStay)
                            .map(keeps -> StorageNodeStatefulSet.withPodsOf(keeps, made))
                            .orElse(made);
                })
                .toList();
        return new DesiredPool(
                adminSecretWithoutToken(pool),
                shared(pool, settings, defaults),
                DisruptionBudget.of(pool, existing.values()),
                statefulSets,
                tls,
                List.copyOf(problems));
    }

    /** Adds the objects through which functions reach the pool. */
    public DesiredPool withRuntimeApi(StoragePool pool) {
        List<HasMetadata> all = new ArrayList<>(shared);
        all.add(PoolServices.lambda(pool));
        if (PoolNetworkPolicy.isEnabled(pool)) {
            all.add(MemberNetworkPolicy.lambda(pool));
        }
        return new DesiredPool(adminSecret, List.copyOf(all), disruptionBudget, statefulSets, tls, problems);
    }

    private static List<HasMetadata> shared(StoragePool pool, PodSettings settings, NodeDefaults defaults) {
        List<HasMetadata> shared = new ArrayList<>(settings.tls().bundles(pool));
        shared.add(NodeConfiguration.configMap(pool, settings, defaults));
        shared.add(PoolServices.members(pool, settings.tls()));
        shared.add(PoolServices.client(pool, settings.tls()));
        if (PoolPeer.areWanted(pool)) {
            shared.add(PoolServices.regions(pool));
        }
        if (PoolNetworkPolicy.isEnabled(pool)) {
            shared.add(MemberNetworkPolicy.of(pool, settings.tls()));
        }
        return List.copyOf(shared);
    }

    private static Optional<StatefulSet> existing(StoragePool pool, String zone, Map<String, StatefulSet> existing) {
        String name = PoolNames.of(pool).statefulSet(zone);
        return Optional.ofNullable(existing.get(name));
    }

    /**
     * Builds the Secret for the admin API token. The desired state has no token: it is generated randomly when the
     * Secret is created and is never replaced, because nodes that run with the old token would reject the operator.
     */
    private static Secret adminSecretWithoutToken(StoragePool pool) {
        return new SecretBuilder()
                .withMetadata(PoolObject.metadata(pool, PoolNames.of(pool).adminSecret()))
                .withType("Opaque")
                .build();
    }
}
