package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.ConflictRetries;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Writes several independent items with one log entry per group that owns any of them. Each write has its own outcome,
 * as if it had been requested alone.
 */
final class GroupedWrites {
    /** The item bytes at which an entry is closed, because a larger one would delay the entries behind it. */
    private static final int ENTRY_BYTES = 512 << 10;

    private final Groups groups;
    private final Attempt attempt;
    private final List<Command.OfItem> writes;

    /** Indexed by write. Each element is set by one thread at a time. */
    private final List<Batch.Outcome<Reply>> outcomes;

    /** {@code attemptOrNull} is the client's attempt for all of the writes; see {@link Attempt#at}. */
    GroupedWrites(Groups groups, Attempt attemptOrNull, List<Command.OfItem> writes) {
        this.groups = groups;
        this.attempt = attemptOrNull;
        this.writes = writes;
        this.outcomes = new ArrayList<>(Collections.nCopies(writes.size(), null));
    }

    /**
     * Completes with the outcomes, in the order of the writes. Writes to items locked by a transaction are retried
     * briefly.
     */
    CompletionStage<List<Batch.Outcome<Reply>>> run(ConflictRetries conflicts) {
        return conflicts.run(this::writeWhatIsLeft, left -> left > 0).thenApply(left -> outcomes);
    }

    /** Completes with the number of items that a transaction has locked. */
    private CompletionStage<Long> writeWhatIsLeft() {
        return write(left()).thenApply(done -> (long) left().size());
    }

    private List<Integer> left() {
        return IntStream.range(0, outcomes.size())
                .filter(i -> outcomes.get(i) == null || outcomes.get(i).value() instanceof Reply.TransactionConflict)
                .boxed()
                .toList();
    }

    private CompletableFuture<Void> write(List<Integer> numbers) {
        GroupLayout layout = groups.layout();
        Map<Integer, List<Integer>> parts = new TreeMap<>();
        for (int number : numbers) {
            int group = layout.groupOf(keyOf(number).hash());
            parts.computeIfAbsent(group, none -> new ArrayList<>()).add(number);
        }
        List<CompletableFuture<Void>> running = new ArrayList<>();
        parts.forEach((group, part) -> entries(part).forEach(entry -> running.add(write(layout, group, entry))));
        return CompletableFuture.allOf(running.toArray(CompletableFuture[]::new));
    }

    private ItemKey keyOf(int number) {
        return writes.get(number).write().key();
    }

    /** One entry, unless the items are large. */
    private List<List<Integer>> entries(List<Integer> numbers) {
        List<List<Integer>> entries = new ArrayList<>();
        int bytes = ENTRY_BYTES;
        for (int number : numbers) {
            if (bytes >= ENTRY_BYTES) {
                entries.add(new ArrayList<>());
                bytes = 0;
            }
            entries.getLast().add(number);
            bytes += writes.get(number) instanceof Command.PutItem put
                    ? put.item().array().length
                    : 0;
        }
        return entries;
    }

    private CompletableFuture<Void> write(GroupLayout layout, int group, List<Integer> entry) {
        return propose(group, entry)
                .thenCompose(reply -> reply instanceof Reply.Moved
                        ? groups.layoutAfter(layout).thenCompose(next -> write(entry))
                        : take(entry, reply instanceof Reply.WrittenAll(var replies) ? replies : List.of(reply)))
                .exceptionallyCompose(failure -> fail(layout, group, entry, failure))
                .toCompletableFuture();
    }

    private CompletionStage<Reply> propose(int group, List<Integer> entry) {
        List<Command.OfItem> all = entry.stream().map(writes::get).toList();
        return groups.write(group, new Command.WriteItems(all), attempt);
    }

    private CompletionStage<Void> take(List<Integer> entry, List<Reply> replies) {
        for (int i = 0; i < entry.size(); i++) {
            Reply reply = replies.get(i);
            outcomes.set(
                    entry.get(i),
                    reply instanceof Reply.AppliedEarlier
                            ? new Batch.Outcome<>(
                                    null,
                                    new Groups.OutcomeUnknownException("the write was applied, but its reply was lost"))
                            : new Batch.Outcome<>(reply, null));
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> fail(GroupLayout layout, int group, List<Integer> entry, Throwable failure) {
        if (entry.size() > 1 && Stages.unwrap(failure) instanceof Groups.StorageFullException) {
            // The deletes can still succeed.
            return Stages.all(entry.stream().map(number -> write(layout, group, List.of(number))));
        }
        Batch.Outcome<Reply> failed = Batch.outcome(null, failure);
        entry.forEach(number -> outcomes.set(number, failed));
        return CompletableFuture.completedFuture(null);
    }
}
