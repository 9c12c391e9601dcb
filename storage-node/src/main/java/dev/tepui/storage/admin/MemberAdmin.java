package dev.tepui.storage.admin;

import dev.tepui.admin.Bodies;
import dev.tepui.storage.pool.member.membership.LeadershipBalancer;
import dev.tepui.storage.pool.member.membership.Membership;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Serves the admin routes for this member: its status, the bootstrap of its pool, and the transfer of leadership. */
public record MemberAdmin(StatusReport status, Membership membership, LeadershipBalancer leadership) {
    private static final long DRAIN_MILLIS = 10_000;

    /** Adds its routes. */
    public void register(AdminRoutes routes) {
        routes.addNodeRoute("GET /v1/status", request -> CompletableFuture.completedFuture(status.response()));
        routes.addNodeRoute(
                "POST /v1/form", request -> request.body(Bodies.Bootstrap.class).thenCompose(this::form));
        routes.addNodeRoute(
                "POST /v1/drain", request -> leadership.drain(DRAIN_MILLIS).thenApply(drained -> AdminResponse.ok()));
    }

    private CompletionStage<AdminResponse> form(Bodies.Bootstrap body) {
        if (!AdminJson.required("poolId", body.poolId()).matches("[A-Za-z0-9._-]{1,128}")) {
            throw new IllegalArgumentException(
                    "poolId must have 1 to 128 letters, digits, dots, dashes or underscores");
        }
        return membership.form(body.poolId()).handle((ignored, failure) -> {
            if (failure == null) {
                return status.response();
            }
            if (failure instanceof Membership.OtherPoolException other) {
                return AdminResponse.error(409, "OtherPool", other.getMessage());
            }
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        });
    }
}
