package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.item.ArchiveTransition;
import dev.tepui.storage.group.statemachine.item.BulkPutTransition;
import dev.tepui.storage.group.statemachine.item.ChangeTransition;
import dev.tepui.storage.group.statemachine.item.ExpiryTransition;
import dev.tepui.storage.group.statemachine.item.GlobalIndexTransition;
import dev.tepui.storage.group.statemachine.item.ItemLocks;
import dev.tepui.storage.group.statemachine.item.ItemTransition;
import dev.tepui.storage.group.statemachine.item.MigratedItemsTransition;
import dev.tepui.storage.group.statemachine.item.RegionsTransition;
import dev.tepui.storage.group.statemachine.item.TableAccessTransition;
import dev.tepui.storage.group.statemachine.item.UndoTransition;
import dev.tepui.storage.group.statemachine.retry.ClientBatch;
import dev.tepui.storage.group.statemachine.retry.ClientRequests;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.RequiredHashes;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.transaction.TransactionTransition;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.DataCommand;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import java.util.List;

/** Passes each command of a data group to the transition that applies it. Pure, like {@link Transition}. */
final class DataDispatcher {
    private final HashOwnership ownership;
    private final Shard shard;
    private final ClientRequests clients;
    private final ItemTransition items;
    private final TableAccessTransition access;
    private final ChangeTransition changes;
    private final GlobalIndexTransition globalIndexes;
    private final ExpiryTransition expiries;
    private final TransactionTransition transactions;
    private final ArchiveTransition archiving;
    private final RegionsTransition regions;
    private final MigratedItemsTransition migrated;

    DataDispatcher(HashOwnership ownership, ClientRequests clients) {
        this.ownership = ownership;
        this.clients = clients;
        shard = ownership.shard();
        changes = new ChangeTransition(ownership);
        globalIndexes = new GlobalIndexTransition(shard.group());
        expiries = new ExpiryTransition(shard);
        ItemLocks locks = new ItemLocks(shard.group());
        items = new ItemTransition(shard, changes, expiries, locks);
        access = new TableAccessTransition(shard, changes, expiries);
        transactions = new TransactionTransition(ownership, items, locks);
        regions = new RegionsTransition(shard, items, changes, locks);
        archiving = new ArchiveTransition(shard, changes, expiries);
        migrated = new MigratedItemsTransition(shard, items, changes, locks);
    }

    /** Applies {@code command}, which is that of {@code request}. */
    Reply apply(DataCommand command, Request request, ApplyContext step) {
        Integer owner = ownership.givenTo(command);
        if (owner != null) {
            return new Reply.Moved(owner);
        }
        return switch (command) {
            case Command.OfItem ofItem -> write(ofItem, step);
            case Command.WriteItems(var writes) -> writeAll(request, writes, step);
            case Command.BulkPutItems puts ->
                puts.puts().isEmpty()
                        ? notOwned(puts)
                        : BulkPutTransition.apply(shard.group(), puts, step, this::write);
            case Command.OfTransaction part ->
                transactions.owns(part) ? transactions.apply(part, step) : notOwned(part);
            case Command.OfRegions ofRegions ->
                ownsAll(ofRegions) ? regions.apply(ofRegions, step) : notOwned(ofRegions);
            case Command.OfMigratedItems ofItems ->
                ownsAll(ofItems) ? migrated.apply(ofItems, step) : notOwned(ofItems);
            case Command.OfUndo ofUndo -> new UndoTransition(shard.group()).apply(ofUndo, step, this::write);
            case Command.OfArchiving ofArchiving -> archiving.apply(ofArchiving, step);
            case Command.DropTable drop -> access.drop(drop, step);
            case Command.DropItems drop -> access.drop(drop, step);
            case Command.SetTableAccess set -> access.set(set, step);
            case Command.SealTable seal -> access.seal(seal, step);
            case Command.ReopenTable reopen -> changes.reopen(reopen, step);
            case Command.CaptureTable capture -> migrated.capture(capture, step);
            case Command.TrimChanges trim -> changes.trim(trim, step);
            case Command.PassChanges pass -> changes.pass(pass, step);
            case Command.NoteFailure note -> changes.recordFailure(note, step);
            case Command.RecordItems record -> changes.recordItems(record, step);
            case Command.ChangeIndex change -> globalIndexes.change(change, step);
            case Command.SetTimeToLive set -> expiries.set(set, step);
            case Command.IndexExpiries index -> expiries.index(index, step);
            case Command.DeleteExpired sweep -> items.sweep(sweep, step);
            case Command.OfParent split -> throw new IllegalStateException("GroupStateMachine must apply " + split);
        };
    }

    /** See {@link Transition#pruneHistory}. */
    void pruneHistory(WriteBatch writes, long previousIndex, long index) {
        transactions.forget(writes, previousIndex, index);
    }

    private Reply write(Command.OfItem write, ApplyContext step) {
        return shard.owns(write.write().key()) ? items.write(write, step) : notOwned(write);
    }

    /** Applies each write independently, and at most once for a client's request. */
    private Reply writeAll(Request request, List<Command.OfItem> writes, ApplyContext step) {
        if (request.attempt() == null) {
            return ItemTransition.writeAll(writes, step, this::write);
        }
        ClientBatch batch = new ClientBatch(clients, request, step.before(), step.index());
        Reply reply = ItemTransition.writeAll(
                writes, step, (write, one) -> batch.applyOnce(write.write().key(), () -> write(write, one)));
        batch.save(step.writes());
        return reply;
    }

    private boolean ownsAll(DataCommand command) {
        return RequiredHashes.of(command).allMatch(shard::owns);
    }

    private Reply notOwned(DataCommand command) {
        return Transition.misrouted(shard, command);
    }
}
