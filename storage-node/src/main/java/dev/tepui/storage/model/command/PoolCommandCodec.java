package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.encoding.ScalingCodec;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.encoding.TakeoverCodec;
import dev.tepui.storage.model.encoding.TenantCodec;

/**
 * Encodes and decodes the commands for the pool's settings and placement. {@link CommandCodec} describes the format.
 */
final class PoolCommandCodec {
    private PoolCommandCodec() {}

    static void put(BinaryWriter out, Command.OfPool command) {
        switch (command) {
            case Command.SetSweeps(var sweeps) -> TableCodec.putSweeps(CommandKind.SET_SWEEPS.put(out), sweeps);
            case Command.SetQuotas(var quotas) -> ScalingCodec.putQuotas(CommandKind.SET_QUOTAS.put(out), quotas);
            case Command.PutTenant(var tenant) -> TenantCodec.put(CommandKind.PUT_TENANT.put(out), tenant);
            case Command.KeepTenants(var tenants) ->
                CommandKind.KEEP_TENANTS.put(out).putList(tenants, tenant -> TenantCodec.put(out, tenant));
            case Command.RemoveTenant(var account) ->
                CommandKind.REMOVE_TENANT.put(out).putString(account.id());
            case Command.ReplaceTakeover(var takeover) ->
                TakeoverCodec.put(CommandKind.REPLACE_TAKEOVER.put(out), takeover);
            case Command.PlacePool(var members, var cells, var groups) ->
                PlacementCodec.putMembers(CommandKind.PLACE_POOL.put(out), members)
                        .putVarint(cells)
                        .putVarint(groups);
            case Command.MoveGroup(var group, var cell) ->
                CommandKind.MOVE_GROUP.put(out).putInt(group).putVarint(cell);
            case Command.NoteArrival(var group, var cell) ->
                CommandKind.NOTE_ARRIVAL.put(out).putInt(group).putVarint(cell);
            case Command.ChangeMembers(var from, var to) ->
                PlacementCodec.putMembers(PlacementCodec.putMembers(CommandKind.CHANGE_MEMBERS.put(out), from), to);
            case Command.NoteNewMembers(var group, var since) ->
                CommandKind.NOTE_NEW_MEMBERS.put(out).putInt(group).putVarint(since);
            case Command.RaiseVersion(var version) ->
                CommandKind.RAISE_VERSION.put(out).putVarint(version);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case SET_SWEEPS -> new Command.SetSweeps(TableCodec.getSweeps(in));
            case SET_QUOTAS -> new Command.SetQuotas(ScalingCodec.getQuotas(in));
            case PUT_TENANT -> new Command.PutTenant(TenantCodec.get(in));
            case KEEP_TENANTS -> new Command.KeepTenants(in.getList(TenantCodec::get));
            case REMOVE_TENANT -> new Command.RemoveTenant(TenantCodec.getAccount(in));
            case REPLACE_TAKEOVER -> new Command.ReplaceTakeover(TakeoverCodec.get(in));
            case PLACE_POOL ->
                new Command.PlacePool(
                        PlacementCodec.getMembers(in), PlacementCodec.getNumber(in), PlacementCodec.getNumber(in));
            case MOVE_GROUP -> new Command.MoveGroup(in.getInt(), PlacementCodec.getNumber(in));
            case NOTE_ARRIVAL -> new Command.NoteArrival(in.getInt(), PlacementCodec.getNumber(in));
            case CHANGE_MEMBERS ->
                new Command.ChangeMembers(PlacementCodec.getMembers(in), PlacementCodec.getMembers(in));
            case NOTE_NEW_MEMBERS -> new Command.NoteNewMembers(in.getInt(), in.getVarint());
            case RAISE_VERSION -> new Command.RaiseVersion(CommandCodec.getCount(in));
            default -> throw kind.unexpected("command");
        };
    }
}
