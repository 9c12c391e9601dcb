package dev.tepui.storage.admin;

import dev.tepui.admin.QuorumState;
import dev.tepui.admin.StoppedGroup;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RecoveryPlan;
import dev.tepui.storage.pool.integrity.poison.PoisonEntries;
import dev.tepui.storage.pool.integrity.poison.PoisonEntry;
import dev.tepui.storage.pool.member.membership.ForcedRecovery;
import java.util.Base64;
import java.util.List;

/** The JSON of {@code POST /v1/recovery}, and of {@code quorum} in the status. A placement is opaque in both. */
final class RecoveryJson {
    private RecoveryJson() {}

    static QuorumState describe(ForcedRecovery.State state, Placement placement, List<PoisonEntries.Stop> stops) {
        RecoveryPlan plan = state.plan();
        return new QuorumState(
                state.epoch(),
                encode(placement),
                List.copyOf(state.replicas()),
                state.stalled().stream()
                        .map(replica -> new QuorumState.StalledReplica(
                                replica.group(),
                                replica.last().term(),
                                replica.last().index(),
                                replica.completeUntilMillis()))
                        .toList(),
                plan == null
                        ? null
                        : new dev.tepui.admin.RecoveryPlan(
                                plan.epoch(), plan.members(), plan.survivors(), encode(plan.placement())),
                stops.stream().map(RecoveryJson::describe).toList());
    }

    private static StoppedGroup describe(PoisonEntries.Stop stop) {
        PoisonEntry entry = stop.entry();
        return new StoppedGroup(
                entry.group(),
                entry.index(),
                entry.command().operation(),
                stop.tables(),
                entry.token(),
                stop.source(),
                stop.obstacle());
    }

    /** Throws {@link IllegalArgumentException} for an invalid plan. */
    static RecoveryPlan plan(dev.tepui.admin.RecoveryPlan body) {
        if (body.members() == null || body.survivors() == null) {
            throw new IllegalArgumentException("a recovery plan must have epoch, members, survivors and placement");
        }
        body.members().forEach(host -> AdminJson.required("a member", host));
        body.survivors().values().forEach(host -> AdminJson.required("a survivor", host));
        return new RecoveryPlan(
                body.epoch(),
                body.members(),
                body.survivors(),
                decode(AdminJson.required("placement", body.placement())));
    }

    private static String encode(Placement placement) {
        BinaryWriter out = new BinaryWriter(256);
        PlacementCodec.put(out, placement);
        PlacementCodec.putHistory(out, placement);
        return Base64.getEncoder().encodeToString(out.toByteArray());
    }

    private static Placement decode(String text) {
        return PlacementCodec.getWithHistory(
                new BinaryReader(Base64.getDecoder().decode(text)));
    }
}
