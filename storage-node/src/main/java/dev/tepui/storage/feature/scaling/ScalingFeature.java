package dev.tepui.storage.feature.scaling;

import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.FeatureStates;
import dev.tepui.storage.admin.ScalingJson;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Autoscaling of provisioned capacity, with the API of Application Auto Scaling. The catalogue's leader applies the
 * policies and scheduled actions.
 *
 * <p>Hooks: operations, a worker and a table's state.
 */
public final class ScalingFeature {
    private ScalingFeature() {}

    public static void register(Core core) {
        PoolMember pool = core.pool();
        Supplier<UUID> ids = core.runner().machine()::uuid;
        ScalableTargets targets = new ScalableTargets(pool.tables(), pool.router());
        Provisioning provisioning = core.operations().environment().provisioning();
        core.operations().add(ScalingOperations.of(targets, provisioning, core.region(), pool.clock(), ids));
        core.work()
                .add(new TableAutoscaler(
                        pool.tables(),
                        targets,
                        pool.consumption(),
                        () -> pool.leadsWithTime(Replica.CATALOGUE),
                        pool.clock(),
                        ids,
                        core.runner()));
        core.admin().tableStates().add(ScalingFeature::describe);
    }

    /** The section of a table's state. */
    public static CompletionStage<?> describe(
            FeatureStates states, Table table, Catalogue catalogue, OptionalLong now) {
        List<ScalableTarget> targets = catalogue.scalingOf(table);
        states.autoscaling = AdminJson.tree(out -> ScalingJson.write(out, targets));
        states.scaledUnits = targets.stream()
                .map(target -> new TableState.ScaledUnits(
                        target.of().index(), target.of().units().name()))
                .toList();
        return CompletableFuture.completedFuture(null);
    }
}
