package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.task.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Serializes this node's transactions that contend for the same items. Otherwise they would all keep retrying for locks
 * that only one can get, and most of the node's work would be failed attempts. An item has a queue only while it is
 * contended, and no transaction holds a lock while it waits. Thread-safe and non-blocking.
 */
final class ConflictQueues {
    /** A global acquisition order, which prevents deadlocks. */
    private static final Comparator<ItemKey> ORDER = Comparator.comparingInt(ItemKey::table)
            .thenComparingInt(ItemKey::hash)
            .thenComparing((left, right) ->
                    Arrays.compareUnsigned(left.key().array(), right.key().array()));

    private final Scheduler scheduler;

    /** By item, the waiters behind the current holder. Each completes with true when its turn comes. */
    private final Map<ItemKey, Deque<CompletableFuture<Boolean>>> queues = new HashMap<>();

    ConflictQueues(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** A transaction's turn at a set of items. */
    final class Turn {
        private final List<ItemKey> items = new ArrayList<>();
        private boolean waited;

        /** Returns whether it had to wait for another transaction. */
        boolean hasWaited() {
            return waited;
        }

        /** Admits the next waiters. Call once. */
        void leave() {
            items.forEach(ConflictQueues.this::next);
        }
    }

    /**
     * Runs the work during the caller's turn at the items (see {@link #enter}), and ends the turn when its stage
     * completes or it throws.
     */
    <T> CompletionStage<T> inTurn(
            Collection<ItemKey> items, long untilMillis, Function<Turn, CompletionStage<T>> work) {
        return enter(items, untilMillis)
                .thenCompose(turn -> CompletableFuture.completedFuture(turn)
                        .thenCompose(work)
                        .whenComplete((result, failure) -> turn.leave()));
    }

    /** Returns those of the items that are currently contended. */
    synchronized List<ItemKey> contended(Collection<ItemKey> items) {
        return queues.isEmpty()
                ? List.of()
                : items.stream().filter(queues::containsKey).toList();
    }

    /**
     * Completes with the turn at all the items. On a timeout it completes with the items acquired so far; other
     * transactions may then conflict, which only costs failed attempts.
     */
    CompletionStage<Turn> enter(Collection<ItemKey> items, long untilMillis) {
        Turn turn = new Turn();
        CompletionStage<Boolean> inTurn = CompletableFuture.completedFuture(true);
        for (ItemKey item : items.stream().sorted(ORDER).toList()) {
            inTurn = inTurn.thenCompose(
                    before -> before ? enter(turn, item, untilMillis) : CompletableFuture.completedFuture(false));
        }
        return inTurn.thenApply(all -> turn);
    }

    private CompletionStage<Boolean> enter(Turn turn, ItemKey item, long untilMillis) {
        CompletableFuture<Boolean> waiting = new CompletableFuture<>();
        synchronized (this) {
            Deque<CompletableFuture<Boolean>> queue = queues.putIfAbsent(item, new ArrayDeque<>());
            if (queue == null) {
                waiting.complete(true);
            } else {
                turn.waited = true;
                queue.add(waiting);
            }
        }
        if (!waiting.isDone()) {
            scheduler.schedule(() -> waiting.complete(false), Math.max(0, untilMillis - scheduler.nowMillis()));
        }
        return waiting.thenApply(mine -> {
            if (mine) {
                turn.items.add(item);
            }
            return mine;
        });
    }

    private void next(ItemKey item) {
        while (true) {
            CompletableFuture<Boolean> first;
            synchronized (this) {
                first = queues.get(item).poll();
                if (first == null) {
                    queues.remove(item);
                    return;
                }
            }
            if (first.complete(true)) {
                return;
            }
        }
    }
}
