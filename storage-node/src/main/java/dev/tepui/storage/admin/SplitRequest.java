package dev.tepui.storage.admin;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.background.maintenance.SplitPolicy;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import dev.tepui.storage.pool.request.placement.Groups;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Handles a manual request to split a group: {@code POST /v1/groups/{group}/split}. */
record SplitRequest(Groups groups, Placement placement, int group) {
    /**
     * Plans the split, which happens shortly afterwards and shows in {@code GET /v1/status}.
     *
     * @param body {@code {"firstHash": 32768}}, the first hash of the new group; empty to split in the middle
     */
    CompletionStage<AdminResponse> begin(Buffer body) {
        if (group >= placement.layout().count()) {
            return CompletableFuture.completedFuture(
                    AdminResponse.error(404, "NotFound", "there is no group " + group));
        }
        PlannedSplit wanted = requestedSplit(body);
        return groups.write(Replica.CATALOGUE, new Command.BeginSplit(group, wanted.firstHash()))
                .thenApply(reply -> reply instanceof Reply.Rejected rejected
                        ? AdminResponse.of(rejected)
                        : AdminResponse.json(202, new NodeStatus.Split(group, wanted.firstHash())));
    }

    private PlannedSplit requestedSplit(Buffer body) {
        JsonObject object = body.length() == 0 ? new JsonObject() : AdminJson.object(body);
        if (!object.containsKey("firstHash")) {
            return SplitPolicy.inTheMiddle(placement.layout(), group)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "group " + group + " cannot be split, because it owns only one hash"));
        }
        int before = placement.layout().firstHash(group);
        int last = placement.layout().lastHash(group);
        if (object.getValue("firstHash") instanceof Integer firstHash && firstHash > before && firstHash <= last) {
            return new PlannedSplit(group, firstHash);
        }
        throw new IllegalArgumentException(
                "firstHash must be a number greater than " + before + " and at most " + last);
    }
}
