package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Demand;
import dev.tepui.storage.pool.request.admission.Gate;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * Executes reads and proposals on this member's replicas, for its own router and for those of other members. What
 * clients can cause passes the {@link Admission} first, and fails with {@link Groups.OverloadedException} if it is
 * rejected. Everything else, such as the end of a prepared transaction, never waits behind clients.
 */
final class LocalExecution {
    private final Router.Parts parts;
    private final Admission admission;
    private final ApplyBacklog backlog;
    private final AtomicLong readsWithoutThread = new AtomicLong();

    /** The groups of the reads that workers have not finished. */
    private final Map<CompletableFuture<ReadReply>, Integer> reading = new ConcurrentHashMap<>();

    LocalExecution(Router.Parts parts, Admission admission, ApplyBacklog backlog) {
        this.parts = parts;
        this.admission = admission;
        this.backlog = backlog;
    }

    /** Returns the number of requests that this member has rejected for lack of capacity. */
    long rejected() {
        return admission.rejected() + backlog.rejected() + readsWithoutThread.get();
    }

    /** Proposes an encoded request, which contains the command. */
    CompletionStage<Replica.Outcome> propose(Replica leader, Command command, byte[] request, Timeline time) {
        Demand demand = demandOf(command, request.length);
        if (demand == null) {
            return proposeNow(leader, command, request, time);
        }
        time.enter(Phase.ADMISSION);
        long itemBytes = hasExpressions(command) ? request.length : 0;
        int diskReads = 0;
        for (Command.OfItem write : admittedWrites(command)) {
            int table = write.write().key().table();
            itemBytes += parts.local().recentItemBytes(leader.group(), table);
            diskReads += parts.local().readsFromDisk(table) ? 1 : 0;
        }
        Demand charged = demand.withDiskReads(diskReads);
        return backlog.submit(
                demand.table(),
                leader.group(),
                itemBytes,
                () -> admitted(
                        Gate.PROPOSALS,
                        charged,
                        cost -> proposeNow(leader, command, request, time),
                        outcome -> outcome instanceof Replica.Applied ? 0 : -1));
    }

    private CompletionStage<Replica.Outcome> proposeNow(
            Replica leader, Command command, byte[] request, Timeline time) {
        parts.local().prefetch(leader.group(), command);
        // A call can time out before its proposal ends.
        time.enter(Phase.REPLICATION);
        return time.branch(own -> {
            own.enter(Phase.REPLICATION);
            return leader.propose(request).thenApply(outcome -> {
                if (outcome instanceof Replica.Applied applied) {
                    own.reassignExcess(applied.quorumWaitNanos(), Phase.DISK);
                }
                return outcome;
            });
        });
    }

    /** Reads the local state: inline if the data is in memory, otherwise on a worker. */
    CompletionStage<ReadReply> read(int group, Read read, Timeline time) {
        time.enter(Phase.DISK);
        try {
            ReadReply reply = read instanceof Read.GetItem get ? parts.local().readFromMemory(group, get) : null;
            if (reply != null) {
                return CompletableFuture.completedFuture(reply);
            }
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(readFailure(failure));
        }
        time.enter(Phase.ADMISSION);
        Demand demand = demandOf(read);
        return demand == null
                ? readOn(parts.readers().large(), group, read, time)
                : admitted(
                        Gate.READERS,
                        demand,
                        cost -> readOn(parts.readers().of(read, cost), group, read, time),
                        Costs::bytesOf);
    }

    private CompletionStage<ReadReply> readOn(Executor workers, int group, Read read, Timeline time) {
        time.enter(Phase.DISK);
        if (isAbandoned(group)) {
            return CompletableFuture.failedFuture(diskFailure());
        }
        CompletableFuture<ReadReply> result = new CompletableFuture<>();
        reading.put(result, group);
        try {
            workers.execute(() -> {
                try {
                    result.complete(parts.local().read(group, read));
                } catch (RuntimeException failure) {
                    result.completeExceptionally(readFailure(failure));
                }
            });
        } catch (RejectedExecutionException full) {
            readsWithoutThread.incrementAndGet();
            result.completeExceptionally(new Groups.OverloadedException("too many reads are waiting for a thread"));
        }
        return result.whenComplete((reply, failure) -> reading.remove(result));
    }

    /** Fails the reads that wait for a stalled or slow disk, so that they are retried on other members. */
    void abortAbandonedReads() {
        reading.forEach((result, group) -> {
            if (isAbandoned(group)) {
                result.completeExceptionally(diskFailure());
            }
        });
    }

    /** The router retries elsewhere only after the replica has stopped serving. */
    private boolean isAbandoned(int group) {
        return !parts.local().serves(group) && parts.local().isWithdrawn(group);
    }

    private static RuntimeException diskFailure() {
        return new Groups.UnavailableException("the member's disk is stalled or slow");
    }

    private static RuntimeException readFailure(RuntimeException cause) {
        return new Groups.UnavailableException("read failed: " + FailureText.of(cause));
    }

    /** {@code work} receives the estimated cost. {@code readBytes} is negative for a result that is no success. */
    private <T> CompletionStage<T> admitted(
            Gate gate, Demand demand, LongFunction<CompletionStage<T>> work, ToLongFunction<T> readBytes) {
        return admission
                .enter(gate, demand.withProvisioned(parts.local().isProvisioned(demand.table())))
                .thenCompose(ticket -> {
                    if (ticket.rejection() != null) {
                        return CompletableFuture.failedFuture(new Groups.OverloadedException(ticket.rejection()));
                    }
                    return work.apply(ticket.cost()).whenComplete((result, failure) -> {
                        ticket.recordSuccess(failure == null ? readBytes.applyAsLong(result) : -1);
                        ticket.release();
                    });
                });
    }

    /** Returns null for a command that bypasses admission. */
    static Demand demandOf(Command command, int bytes) {
        List<Command.OfItem> writes = admittedWrites(command);
        return writes.isEmpty()
                ? null
                : Demand.ofWrite(writes.getFirst().write().key(), writes.size(), bytes);
    }

    /** Applying decodes the values of expressions, which can be as large as the items. A plain put stays encoded. */
    static boolean hasExpressions(Command command) {
        for (Command.OfItem write : admittedWrites(command)) {
            if (write instanceof Command.UpdateItem || write.write().condition() != null) {
                return true;
            }
        }
        return false;
    }

    private static List<Command.OfItem> admittedWrites(Command command) {
        return switch (command) {
            case Command.OfItem write -> List.of(write);
            case Command.WriteItems batch -> batch.writes();
            case Command.PrepareTransaction prepare -> prepare.actions();
            // With other participants, the commit releases their locks.
            case Command.CommitTransaction commit
            when commit.transaction().participants().size() == 1 -> commit.actions();
            default -> List.of();
        };
    }

    /** Returns null for a read that bypasses admission. */
    static Demand demandOf(Read read) {
        return switch (read) {
            case Read.GetItem get -> Demand.ofGet(get.key(), 1);
            case Read.GetItems(var keys) when !keys.isEmpty() -> Demand.ofGet(keys.getFirst(), keys.size());
            case Read.GetRange range -> Demand.ofRange(range.table(), range.from(), range.to());
            case Read.GetChanges changes -> Demand.of(Demand.Kind.CHANGES, changes.table());
            case Read.SearchVectors search ->
                Demand.of(Demand.Kind.SEARCH, search.schema().number());
            default -> null;
        };
    }
}
