package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.retry.ClientRequests;
import dev.tepui.storage.group.statemachine.retry.Fences;
import dev.tepui.storage.group.statemachine.retry.RequestHistory;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.DataCommand;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.pool.Fence;
import java.util.function.Supplier;

/**
 * Applies one log entry to a group's state. Pure: the same entry on the same state yields the same writes and reply on
 * every replica, at any time and on replay. It uses no clock, no randomness and no input other than the view.
 */
final class Transition {
    private final ClientRequests clients;
    private final Fences fences;
    private final RequestHistory history;
    private final DataDispatcher data;
    private final CatalogueDispatcher catalogue;
    private final Shard shard;

    /** {@code stored} supplies the pool's tables as they are in the store; only the catalogue's group needs it. */
    Transition(HashOwnership ownership, Supplier<Catalogue> stored) {
        shard = ownership.shard();
        history = new RequestHistory(shard.group());
        clients = new ClientRequests(shard.group(), history);
        fences = new Fences(clients);
        data = new DataDispatcher(ownership, clients);
        catalogue = new CatalogueDispatcher(stored);
    }

    /** The writes of an entry and its reply. */
    record Applied(WriteBatch writes, Reply reply) {}

    /**
     * Returns whether a command reads more than single keys or bypasses the batch, so that earlier entries must be
     * written to the store first. Any command of the catalogue may read all of it.
     */
    static boolean scansAll(Command command) {
        return command instanceof Command.OfParent
                || command instanceof Command.LoadRun
                || command instanceof Command.HoldSnapshot
                || command instanceof CatalogueCommand;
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
        if (known.isNew()
                && clients.reachesClient(reply)
                && !(reply instanceof Reply.Rejected && request.attempt().retriesRejection())) {
            clients.remember(step, request, reply);
        } else if (isWorthKeeping(request.command(), reply) || mayApplyLater(request.command(), before)) {
            history.remember(writes, request, reply, index);
        }
        return new Applied(writes, reply);
    }

    /** Deletes the records that no entry from this one on can need. It is part of every entry. */
    WriteBatch pruneHistory(long previousIndex, long index) {
        WriteBatch writes = new WriteBatch();
        history.deleteExpiredEpochs(writes, previousIndex, index);
        clients.deleteExpiredEpochs(writes, previousIndex, index);
        data.pruneHistory(writes, previousIndex, index);
        return writes;
    }

    private Reply perform(Request request, ApplyContext step) {
        return switch (request.command()) {
            case DataCommand command ->
                shard.isCatalogue() ? misrouted(shard, command) : data.apply(command, request, step);
            case CatalogueCommand command ->
                shard.isCatalogue() ? catalogue.apply(command, step) : misrouted(shard, command);
            case Command.HoldSnapshot() -> new Reply.Done();
            case Command.RecordComparison(var state) -> {
                ComparedReplica.save(step.writes(), shard.group(), state);
                yield new Reply.Done();
            }
        };
    }

    /** The proposer has chosen the wrong group. Rejecting the command is better than stopping all replicas. */
    static Reply misrouted(Shard shard, Command command) {
        return new Reply.Rejected(
                Reply.Rejected.Kind.VALIDATION,
                "group " + shard.group() + " does not own " + command.getClass().getSimpleName());
    }

    /** A delayed copy of a write that a deleted table has rejected must not take effect after an undo. */
    private boolean mayApplyLater(Command command, PointView before) {
        return command instanceof Command.OfItem item
                && TableStatistics.of(before, shard.group(), item.write().key().table())
                                .access()
                        == TableStatistics.Access.SUSPENDED;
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
