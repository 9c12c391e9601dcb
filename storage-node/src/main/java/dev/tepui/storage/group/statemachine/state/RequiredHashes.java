package dev.tepui.storage.group.statemachine.state;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import java.util.stream.IntStream;

/** Determines the key hashes that a group must own to serve a command or read. */
public final class RequiredHashes {
    private RequiredHashes() {}

    public static IntStream of(Command command) {
        return switch (command) {
            case Command.OfItem action -> IntStream.of(action.write().key().hash());
            case Command.WriteItems(var writes) -> ofActions(writes);
            case Command.BulkPutItems puts -> ofActions(puts.writes());
            case Command.RepairItems repair -> ofActions(repair.writes());
            case Command.PrepareTransaction(var transaction, var actions) -> ofActions(actions);
            case Command.CommitTransaction(var transaction, var actions, var afterMillis) -> ofActions(actions);
            case Command.ChangeIndex change -> change.changes().stream().mapToInt(Command.EntryChange::hash);
            case Command.ClaimTokens(var claims) ->
                claims.stream().mapToInt(claim -> claim.token().hash());
            case Command.LoadItems load -> load.items().stream().mapToInt(Command.LoadedItem::hash);
            case Command.LoadRun run ->
                IntStream.of(
                        first(run.range().from()),
                        run.range().isEmpty()
                                ? first(run.range().to())
                                : last(run.range().to()));
            case Command.ReplicateItems replicate -> replicate.items().stream().mapToInt(Command.ArrivedItem::hash);
            case Command.MigrateItems migrate -> migrate.items().stream().mapToInt(Command.MigratedItem::hash);
            case Command.RepeatItems(var table, var places) -> ofPlaces(places);
            case Command.ForgetStamps(var table, var places, var beforeMillis) -> ofPlaces(places);
            default -> IntStream.empty();
        };
    }

    private static IntStream ofActions(List<? extends Command.OfItem> actions) {
        return actions.stream().mapToInt(action -> action.write().key().hash());
    }

    private static IntStream ofPlaces(List<Bytes> places) {
        return places.stream().mapToInt(RequiredHashes::first);
    }

    static IntStream of(Read read) {
        return switch (read) {
            case Read.GetItem(var key) -> IntStream.of(key.hash());
            case Read.GetItems(var keys) -> keys.stream().mapToInt(ItemKey::hash);
            case Read.GetUnchanged(var keys, var sinceIndex) -> keys.stream().mapToInt(ItemKey::hash);
            case Read.TryTransaction(var transaction, var actions) -> ofActions(actions);
            case Read.GetVersions(var table, var places, var maxBytes) -> ofPlaces(places);
            case Read.GetDigests(var table, var places) -> ofPlaces(places);
            case Read.TryToken(var token, var coordinator) -> IntStream.of(token.hash());
            default -> IntStream.empty();
        };
    }

    /** The first hash of a range of positions. */
    static int first(Bytes from) {
        byte[] position = from.array();
        int high = position.length > 0 ? Byte.toUnsignedInt(position[0]) : 0;
        int low = position.length > 1 ? Byte.toUnsignedInt(position[1]) : 0;
        return high << Byte.SIZE | low;
    }

    /** The last hash of a range of positions with the exclusive end {@code to}, or -1 if the range is empty. */
    static int last(Bytes to) {
        return to.array().length > Short.BYTES ? first(to) : first(to) - 1;
    }
}
