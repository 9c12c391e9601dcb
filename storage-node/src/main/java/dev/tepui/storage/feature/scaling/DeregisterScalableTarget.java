package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * DeregisterScalableTarget: stops autoscaling a capacity and deletes everything that belongs to the target. The
 * capacity stays at its current value.
 */
final class DeregisterScalableTarget implements Operation {
    private final Targets targets;
    private final Provisioning provisioning;

    DeregisterScalableTarget(Targets targets, Provisioning provisioning) {
        this.targets = targets;
        this.provisioning = provisioning;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        TargetName name = TargetName.of(call);
        if (name.scaled() == null) {
            throw name.notFound();
        }
        return targets.latest()
                .thenCompose(catalogue -> keepUnits(call, catalogue, name.scaled()))
                .thenCompose(kept -> targets.change(call, name.scaled(), (catalogue, before) -> {
                    if (before == null) {
                        throw name.notFound();
                    }
                    return null;
                }))
                .thenApply(removed -> Targets.NOTHING);
    }

    private CompletionStage<Void> keepUnits(Call call, Catalogue catalogue, ScalableDimension of) {
        Table table = catalogue.get(of.table());
        return table == null || !catalogue.scaling().containsKey(of.text())
                ? CompletableFuture.completedFuture(null)
                : provisioning.keepUnits(table, of.index(), call.fence());
    }
}
