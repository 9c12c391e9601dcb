package dev.tepui.storage.admin;

import dev.tepui.admin.PoolMembers;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the admin routes that change the pool's members and split its replication groups. */
public record PlacementAdmin(Tables tables, Groups groups, Supplier<Placement> placement) {
    /** Adds its routes. */
    public void register(AdminRoutes routes, FenceAdmin fences) {
        routes.addPoolRoute("PUT /v1/members", request -> {
            Attempt attempt = fences.attempt(request.headers(), request.path());
            return request.body(PoolMembers.class).thenCompose(body -> place(body, attempt));
        });
        routes.addPoolRoute("POST /v1/groups/([0-9]{1,9})/split", this::split);
    }

    private CompletionStage<AdminResponse> split(AdminRequest request) {
        SplitRequest wanted = new SplitRequest(groups, placement.get(), Integer.parseInt(request.pathParameter()));
        return request.body().thenCompose(wanted::begin);
    }

    private CompletionStage<AdminResponse> place(PoolMembers wanted, Attempt attemptOrNull) {
        Placement present = placement.get();
        MemberList members = MemberList.parse(
                AdminJson.required("members", wanted.members()),
                present.members().raftPort());
        Tables changed = tables.changedBy(attemptOrNull);
        CompletionStage<Reply> placed = wanted.replaces() == null
                ? changed.place(members, wanted.cells(), present.places().size())
                : changed.changeMembers(MemberList.parse(wanted.replaces(), members.raftPort()), members);
        return placed.thenApply(reply -> reply instanceof Reply.Rejected rejected
                ? AdminResponse.error(409, "Conflict", rejected.message())
                : AdminResponse.ok());
    }
}
