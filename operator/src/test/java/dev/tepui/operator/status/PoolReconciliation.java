package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.PoolPlan;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pure steps of a reconciliation in which every write succeeds. */
record PoolReconciliation(ObservedPool observed, Instant now) {
    private static final DesiredTls TLS =
            new KubernetesSerialization().unmarshal("{\"missing\": [], \"troubles\": []}", DesiredTls.class);

    PoolPlan plan() {
        NodeDefaults defaults = new NodeDefaults(
                "image",
                List.of(),
                "http://operator",
                "https://operator",
                new PoolEgress(null, null, null),
                PodIds.OF_IMAGE);
        return PoolPlan.of(
                observed, DesiredPool.of(observed.pool(), defaults, TLS, Map.of(), List.of()), now, Duration.ZERO);
    }

    StoragePoolStatus status() {
        PoolOutcome outcome = new PoolOutcome(
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                AccessOutcome.FINE,
                RegionOutcome.FINE);
        return PoolStatusOf.compute(observed, plan(), outcome, false, now);
    }
}
