package dev.tepui.operator.pool;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.PoolApplier;
import dev.tepui.operator.failure.ExplainedException;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.CredentialsObserver;
import dev.tepui.operator.plan.access.AllowedAccessUpgrade;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Performs the {@link AllowedAccessUpgrade}. Must run before the members' ConfigMap is written. */
final class AllowedAccessUpgrader {
    private static final Logger LOG = Logger.getLogger(AllowedAccessUpgrader.class);

    /** The API server silently drops unknown fields. */
    private static final String OLD_DEFINITIONS = "the installed CRDs are older than the operator and cannot hold the"
            + " pool's allowed sources and locations. Apply the CRDs of the operator's chart";

    private AllowedAccessUpgrader() {}

    /** Returns true if the spec needed a change, so that the pool must be reconciled again. */
    static boolean tryUpgrade(StoragePool pool, Context<StoragePool> context) {
        List<ConfigMap> configMaps =
                context.getSecondaryResourcesAsStream(ConfigMap.class).toList();
        Supplier<List<Table>> tables = () -> CredentialsObserver.observe(pool, context)
                .apply(Tenancy.ofOwner(PoolNames.of(pool)))
                .tables();
        Optional<ObjectNode> patch = AllowedAccessUpgrade.specPatch(pool, configMaps, tables);
        if (patch.isPresent() && PoolApplier.tryPatchSpec(pool, patch.get(), context.getClient())) {
            if (AllowedAccessUpgrade.specPatch(
                            context.getClient().resource(pool).get(), configMaps, tables)
                    .isPresent()) {
                throw new ExplainedException(OLD_DEFINITIONS);
            }
            LOG.infof(
                    "kept the allowed sources and locations of an upgraded pool namespace=%s pool=%s spec=%s",
                    pool.getMetadata().getNamespace(), pool.getMetadata().getName(), patch.get());
        }
        return patch.isPresent();
    }
}
