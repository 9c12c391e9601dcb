package dev.tepui.storage.admin;

import dev.tepui.admin.Bodies;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.integrity.poison.PoisonEntries;
import dev.tepui.storage.pool.member.membership.ForcedRecovery;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the admin routes and the status section for forced recovery and poison entries. */
public record RecoveryAdmin(ForcedRecovery recovery, PoisonEntries poison, Supplier<Placement> placement) {
    /** Adds them. */
    public void register(AdminRoutes routes, StatusReport status) {
        routes.addMemberRoute(
                "POST /v1/recovery", request -> request.body(RecoveryPlan.class).thenCompose(this::begin));
        routes.addMemberRoute(
                "POST /v1/poison-entries/reject",
                request -> request.body(Bodies.EntryRejection.class).thenCompose(this::reject));
        status.add(all -> all.put("quorum", RecoveryJson.describe(recovery.state(), placement.get(), poison.stops())));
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

    private CompletionStage<AdminResponse> reject(Bodies.EntryRejection body) {
        return poison.reject(AdminJson.required("token", body.token()))
                .thenApply(obstacle -> obstacle.map(reason -> AdminResponse.error(409, "Conflict", reason))
                        .orElseGet(AdminResponse::ok));
    }
}
