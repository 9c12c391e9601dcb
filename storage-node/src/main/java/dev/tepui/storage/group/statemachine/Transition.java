package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.catalogue.AttributeListsTransition;
import dev.tepui.storage.group.statemachine.catalogue.BackupsTransition;
import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords;
import dev.tepui.storage.group.statemachine.catalogue.CatalogueTransition;
import dev.tepui.storage.group.statemachine.catalogue.JobsTransition;
import dev.tepui.storage.group.statemachine.catalogue.MigrationTransition;
import dev.tepui.storage.group.statemachine.catalogue.PlacementTransition;
import dev.tepui.storage.group.statemachine.catalogue.ReplicaJoinTransition;
import dev.tepui.storage.group.statemachine.catalogue.RestoreTransition;
import dev.tepui.storage.group.statemachine.catalogue.ScalingTransition;
import dev.tepui.storage.group.statemachine.catalogue.SplitTransition;
import dev.tepui.storage.group.statemachine.item.ArchiveTransition;
import dev.tepui.storage.group.statemachine.item.BulkPutTransition;
import dev.tepui.storage.group.statemachine.item.ChangeTransition;
import dev.tepui.storage.group.statemachine.item.ExpiryTransition;
import dev.tepui.storage.group.statemachine.item.GlobalIndexTransition;
import dev.tepui.storage.group.statemachine.item.ItemLocks;
import dev.tepui.storage.group.statemachine.item.ItemTransition;
import dev.tepui.storage.group.statemachine.item.MigratedItemsTransition;
import dev.tepui.storage.group.statemachine.item.RegionsTransition;
import dev.tepui.storage.group.statemachine.retry.ClientBatch;
import dev.tepui.storage.group.statemachine.retry.ClientRequests;
import dev.tepui.storage.group.statemachine.retry.Fences;
import dev.tepui.storage.group.statemachine.retry.RequestHistory;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.transaction.TransactionTransition;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.Fence;
import java.util.List;
import java.util.function.Supplier;

/**
 * Applies one log entry to a group's state. Pure: the same entry on the same state yields the same writes and reply on
 * every replica, at any time and on replay. It uses no clock, no randomness and no input other than the view.
 */
final class Transition {
    private final ClientRequests clients;
    private final Fences fences;
    private final RequestHistory history;
    private final ItemTransition items;
    private final ChangeTransition changes;
    private final GlobalIndexTransition globalIndexes;
    private final ExpiryTransition expiries;
    private final CatalogueTransition catalogue;
    private final AttributeListsTransition attributeLists;
    private final ScalingTransition scaling;
    private final PlacementTransition placements;
    private final TransactionTransition transactions;
    private final ArchiveTransition archiving;
    private final BackupsTransition backups;
    private final RestoreTransition restores;
    private final ReplicaJoinTransition joining;
    private final RegionsTransition regions;
    private final MigratedItemsTransition migrated;
    private final MigrationTransition migrations;
    private final SplitTransition splitting;
    private final RecoveryTransition recovery;
    private final Supplier<Catalogue> stored;
    private final HashOwnership ownership;
    private final Shard shard;

    /** {@code stored} supplies the pool's tables as they are in the store; only the catalogue's group needs it. */
    Transition(HashOwnership ownership, Supplier<Catalogue> stored) {
        this.stored = stored;
        this.ownership = ownership;
        this.shard = ownership.shard();
        history = new RequestHistory(shard.group());
        clients = new ClientRequests(shard.group(), history);
        fences = new Fences(clients);
        changes = new ChangeTransition(ownership);
        globalIndexes = new GlobalIndexTransition(shard.group());
        expiries = new ExpiryTransition(shard);
        ItemLocks locks = new ItemLocks(shard.group());
        items = new ItemTransition(shard, changes, expiries, locks);
        transactions = new TransactionTransition(ownership, items, locks);
        regions = new RegionsTransition(shard, items, changes, locks);
        CatalogueRecords records = new CatalogueRecords(shard.group());
        catalogue = new CatalogueTransition(records);
        attributeLists = new AttributeListsTransition(records);
        scaling = new ScalingTransition(records, catalogue);
        placements = new PlacementTransition(shard.group());
        splitting = new SplitTransition(placements);
        recovery = new RecoveryTransition(records);
        archiving = new ArchiveTransition(shard, changes, expiries);
        backups = new BackupsTransition(records, new JobsTransition(records, catalogue));
        restores = new RestoreTransition(records, backups.jobs());
        migrated = new MigratedItemsTransition(shard, items, changes, locks);
        migrations = new MigrationTransition(records);
        joining = new ReplicaJoinTransition(records);
    }

    /** The writes of an entry and its reply. */
    record Applied(WriteBatch writes, Reply reply) {}

    /**
     * Returns whether a command reads more than single keys, so that earlier entries must be written to the store
     * first.
     */
    static boolean scansAll(Command command) {
        return command instanceof Command.SplitGroup
                || command instanceof Command.PrepareSplit
                || command instanceof Command.BeginSplit
                || command instanceof Command.BeginBulkPut
                || command instanceof Command.FinishRecovery;
    }

    /**
     * Applies a request.
     *
     * @param previousIndex the index of the entry applied before this one; 0 for the first
     */
    Applied apply(Request request, long previousIndex, long index, PointView before) {
        WriteBatch writes = pruneHistory(previousIndex, index);
        Reply earlier = history.earlierReply(before, request, index);
        if (earlier != null) {
            return new Applied(writes, earlier);
        }
        ApplyContext step = new ApplyContext(index, request.atMillis(), before, writes);
        Fence fence = Attempt.fenceOf(request.attempt());
        if (fence != null && !fences.tryAdvance(fence, step)) {
            return new Applied(writes, Fences.SUPERSEDED);
        }
        ClientRequests.PriorAttempt known = clients.find(before, request, index);
        if (known.isRetriedBy(request)) {
            return new Applied(writes, clients.reply(before, known, index));
        }
        Reply reply = perform(request, step);
        if (known.isNew() && clients.reachesClient(reply)) {
            clients.remember(step, request, reply);
        } else if (isWorthKeeping(request.command(), reply)) {
            history.remember(writes, request, reply, index);
        }
        return new Applied(writes, reply);
    }

    /** Deletes the records that no entry from this one on can need. It is part of every entry. */
    WriteBatch pruneHistory(long previousIndex, long index) {
        WriteBatch writes = new WriteBatch();
        history.deleteExpiredEpochs(writes, previousIndex, index);
        clients.deleteExpiredEpochs(writes, previousIndex, index);
        transactions.forget(writes, previousIndex, index);
        return writes;
    }

    private Reply perform(Request request, ApplyContext step) {
        Command command = request.command();
        if (shard.isCatalogue()) {
            return performInCatalogue(command, step);
        }
        Integer owner = ownership.givenTo(command);
        if (owner != null) {
            return new Reply.Moved(owner);
        }
        if (command instanceof Command.BulkPutItems puts && !puts.puts().isEmpty()) {
            return BulkPutTransition.apply(shard.group(), puts, step, this::performOwn);
        }
        return command instanceof Command.WriteItems(var writes)
                ? writeAll(request, writes, step)
                : performOwn(command, step);
    }

    private Reply performInCatalogue(Command command, ApplyContext step) {
        if (command instanceof Command.IfTableIs pinned) {
            Reply mismatch = catalogue.mismatch(pinned, step.before());
            return mismatch == null ? performInCatalogue(pinned.command(), step) : mismatch;
        }
        Reply objection = splitting.rejection(command, step.before());
        return objection == null ? performOwn(command, step) : objection;
    }

    /** Applies each write independently, and at most once for a client's request. */
    private Reply writeAll(Request request, List<Command.OfItem> writes, ApplyContext step) {
        if (request.attempt() == null) {
            return ItemTransition.writeAll(writes, step, this::performOwn);
        }
        ClientBatch batch = new ClientBatch(clients, request, step.before(), step.index());
        Reply reply = ItemTransition.writeAll(
                writes, step, (write, one) -> batch.applyOnce(write.write().key(), () -> performOwn(write, one)));
        batch.save(step.writes());
        return reply;
    }

    private Reply performOwn(Command command, ApplyContext step) {
        return switch (command) {
            case Command.OfItem ofItem when shard.owns(ofItem.write().key()) -> items.write(ofItem, step);
            case Command.OfTransaction ofTransaction
            when transactions.owns(ofTransaction) -> transactions.apply(ofTransaction, step);
            case Command.OfArchiving ofArchiving when !shard.isCatalogue() -> archiving.apply(ofArchiving, step);
            case Command.OfBackups ofBackups when shard.isCatalogue() -> backups.apply(ofBackups, stored, step);
            case Command.OfJoining ofJoining when shard.isCatalogue() -> joining.apply(ofJoining, step);
            case Command.OfRegions ofRegions when regions.owns(ofRegions) -> regions.apply(ofRegions, step);
            case Command.DropTable drop when !shard.isCatalogue() -> items.drop(drop, step);
            case Command.SealTable seal when !shard.isCatalogue() -> items.seal(seal, step);
            case Command.StageRestore stage when shard.isCatalogue() -> restores.stage(stage, step);
            case Command.AdvanceRestore advance when shard.isCatalogue() -> restores.advance(advance, step);
            case Command.SetReplacedSinks set when shard.isCatalogue() -> restores.setSinks(set, step);
            case Command.CaptureTable capture when !shard.isCatalogue() -> migrated.capture(capture, step);
            case Command.OfMigratedItems ofItems when migrated.owns(ofItems) -> migrated.apply(ofItems, step);
            case Command.OfMigrationState ofState when shard.isCatalogue() -> migrations.apply(ofState, step);
            case Command.TrimChanges trim when !shard.isCatalogue() -> changes.trim(trim, step);
            case Command.PassChanges pass when !shard.isCatalogue() -> changes.pass(pass, step);
            case Command.NoteFailure note when !shard.isCatalogue() -> changes.recordFailure(note, step);
            case Command.RecordItems record when !shard.isCatalogue() -> changes.recordItems(record, step);
            case Command.ChangeIndex change when !shard.isCatalogue() -> globalIndexes.change(change, step);
            case Command.SetTimeToLive set when !shard.isCatalogue() -> expiries.set(set, step);
            case Command.IndexExpiries index when !shard.isCatalogue() -> expiries.index(index, step);
            case Command.DeleteExpired sweep when !shard.isCatalogue() -> items.sweep(sweep, step);
            case Command.DeclareTable declare
            when shard.isCatalogue() -> catalogue.declare(declare, step.before(), step.writes());
            case Command.ChangeTable change
            when shard.isCatalogue() -> catalogue.change(change, step.before(), step.writes());
            case Command.SettleConsumers settle
            when shard.isCatalogue() -> catalogue.settleConsumers(settle, step.before(), step.writes());
            case Command.FinishIndex finish
            when shard.isCatalogue() -> catalogue.finishIndex(finish, step.before(), step.writes());
            case Command.ForgetStreams forget
            when shard.isCatalogue() -> catalogue.forgetStreams(forget, step.before(), step.writes());
            case Command.SettleTimeToLive settle
            when shard.isCatalogue() -> catalogue.settleTimeToLive(settle, step.before(), step.writes());
            case Command.ReplaceTarget replace when shard.isCatalogue() -> scaling.apply(replace, step);
            case Command.DeclareScaledTable declare when shard.isCatalogue() -> scaling.declare(declare, step);
            case Command.SetSweeps set
            when shard.isCatalogue() -> catalogue.setSweeps(set, step.before(), step.writes());
            case Command.SetQuotas set
            when shard.isCatalogue() -> catalogue.setQuotas(set, step.before(), step.writes());
            case Command.ReplaceTakeover replace
            when shard.isCatalogue() -> catalogue.replaceTakeover(replace, step.before(), step.writes());
            case Command.PlacePool place
            when shard.isCatalogue() -> placements.place(place, step.before(), step.writes());
            case Command.MoveGroup move when shard.isCatalogue() -> placements.move(move, step.before(), step.writes());
            case Command.NoteArrival arrival
            when shard.isCatalogue() -> placements.noteArrival(arrival, step.before(), step.writes());
            case Command.BeginSplit begin when shard.isCatalogue() -> splitting.begin(begin, stored.get(), step);
            case Command.ReopenTable reopen when !shard.isCatalogue() -> changes.reopen(reopen, step);
            case Command.FinishRecovery finish when shard.isCatalogue() -> recovery.finish(finish, stored.get(), step);
            case Command.FinishSplit finish when shard.isCatalogue() -> splitting.finish(finish, step);
            case Command.OfAllGroups(var groups, var reported) when shard.isCatalogue() -> performOwn(reported, step);
            case Command.RaiseVersion raise
            when shard.isCatalogue() -> catalogue.raiseVersion(raise, step.before(), step.writes());
            case Command.KeepAttributeList keep when shard.isCatalogue() -> attributeLists.keep(keep, step);
            case Command.BeginDeleteTable begin
            when shard.isCatalogue() -> catalogue.beginDelete(begin, step.before(), step.writes());
            case Command.DescribeTable poll when shard.isCatalogue() -> catalogue.inspect(poll, step.before());
            case Command.RemoveTable remove
            when shard.isCatalogue() -> catalogue.remove(remove, step.before(), step.writes());
            // A bug in the proposer. Rejecting the command is better than stopping all replicas.
            case Command misplaced ->
                new Reply.Rejected(
                        Reply.Rejected.Kind.VALIDATION,
                        "group " + shard.group() + " does not own "
                                + misplaced.getClass().getSimpleName());
        };
    }

    /**
     * Some replies need no record, because a retry changes nothing anyway: a dropped table stays dropped, hashes that
     * were split off do not return, and time does not go back.
     */
    private static boolean isWorthKeeping(Command command, Reply reply) {
        return !(reply instanceof Reply.NoSuchTable)
                && !(reply instanceof Reply.Moved)
                && !(command instanceof Command.MarkTime);
    }
}
