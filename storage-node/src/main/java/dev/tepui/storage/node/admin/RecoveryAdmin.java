package dev.tepui.storage.node.admin;

import dev.tepui.admin.RecoveryPlan;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.membership.ForcedRecovery;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the admin route and the status section for forced recovery. */
public record RecoveryAdmin(ForcedRecovery recovery, Supplier<Placement> placement) {
    /** Adds both. */
    public void register(AdminRoutes routes, StatusReport status) {
        routes.addPoolRoute(
                "POST /v1/recovery", request -> request.body(RecoveryPlan.class).thenCompose(this::begin));
        status.add(all -> all.put("quorum", RecoveryJson.describe(recovery.state(), placement.get())));
    }

    private CompletionStage<AdminResponse> begin(RecoveryPlan body) {
        return recovery.begin(RecoveryJson.plan(body)).handle((ignored, failure) -> {
            if (failure == null) {
                return AdminResponse.ok();
            }
            if (failure.getCause() instanceof ForcedRecovery.RejectedException rejected) {
                return AdminResponse.error(409, "Conflict", rejected.getMessage());
            }
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        });
    }
}
