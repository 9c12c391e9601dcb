package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Rejection;
import dev.tepui.storage.task.Timing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Limits the item bytes that one table's unapplied proposals touch in one group. A tiny update of a large item can take
 * 100 ms to apply, and a group applies its log in order, so a few hundred of them would block all tables of the group.
 * Unlike at a gate of the {@link Admission}, a proposal counts until it ends, however long that takes. Thread-safe and
 * non-blocking.
 */
final class ApplyBacklog {
    /** Two of the largest items: one is applied while the next is replicated. A proposal may exceed the room. */
    static final long MAX_BYTES = 2L * ItemSize.ITEM_MAX_BYTES;

    /** A smaller proposal is not counted, because a group applies its whole queue of those within seconds. */
    static final long COUNTED_MIN_BYTES = 16 << 10;

    private static final int ALL_INDEXES = -1;

    private record TableGroup(int table, int group) {}

    private record Turn(long bytes, CompletableFuture<Void> granted) {}

    /** Invariant: proposals wait only while others are in flight. */
    private static final class Lane {
        private final Deque<Turn> waiting = new ArrayDeque<>();
        private long bytes;
        private boolean isGranting;
    }

    private final Timing timing;
    private final Map<TableGroup, Lane> lanes = new HashMap<>();
    private long rejected;

    ApplyBacklog(Timing timing) {
        this.timing = timing;
    }

    /** Returns the number of proposals that have waited too long. */
    synchronized long rejected() {
        return rejected;
    }

    /**
     * Starts a proposal once there is room. Fails with {@link Groups.OverloadedException}, without starting it, if that
     * takes longer than a request may wait at a gate.
     *
     * @param bytes the estimated size of the stored items that the proposal touches, and of its expressions
     */
    <T> CompletionStage<T> submit(int table, int group, long bytes, Supplier<CompletionStage<T>> proposal) {
        if (bytes < COUNTED_MIN_BYTES) {
            return proposal.get();
        }
        TableGroup key = new TableGroup(table, group);
        Turn turn = new Turn(bytes, new CompletableFuture<>());
        CompletionStage<T> result = enqueue(key, turn, proposal);
        if (!turn.granted().isDone()) {
            timing.schedule(() -> expire(key, turn), Admission.WAIT_MAX_MILLIS);
        }
        return result;
    }

    /**
     * Starts a write of index entries once there is room, however long that takes. All indexes count as one table,
     * because one changed item makes each of them send a copy at the same time.
     */
    <T> CompletionStage<T> submitIndexChange(
            int group, Command.ChangeIndex command, Supplier<CompletionStage<T>> write) {
        long bytes = command.changes().stream()
                .mapToLong(change -> change.entry() == null ? 0 : change.entry().array().length)
                .sum();
        return bytes < COUNTED_MIN_BYTES
                ? write.get()
                : enqueue(new TableGroup(ALL_INDEXES, group), new Turn(bytes, new CompletableFuture<>()), write);
    }

    private <T> CompletionStage<T> enqueue(TableGroup key, Turn turn, Supplier<CompletionStage<T>> proposal) {
        CompletionStage<T> result = turn.granted().thenCompose(granted -> proposal.get());
        result.whenComplete((outcome, failure) -> {
            if (!turn.granted().isCompletedExceptionally()) {
                update(key, lane -> lane.bytes -= turn.bytes());
            }
        });
        update(key, lane -> lane.waiting.add(turn));
        return result;
    }

    /** Starts proposals outside the lock, and in one thread at a time, because a proposal may end at once. */
    private void update(TableGroup key, Consumer<Lane> change) {
        Lane lane;
        synchronized (this) {
            lane = lanes.computeIfAbsent(key, absent -> new Lane());
            change.accept(lane);
            if (lane.isGranting) {
                return;
            }
            lane.isGranting = true;
        }
        for (Turn turn = takeNext(key, lane); turn != null; turn = takeNext(key, lane)) {
            turn.granted().complete(null);
        }
    }

    private synchronized Turn takeNext(TableGroup key, Lane lane) {
        Turn turn = lane.bytes < MAX_BYTES ? lane.waiting.poll() : null;
        lane.isGranting = turn != null;
        if (turn != null) {
            lane.bytes += turn.bytes();
        } else if (lane.bytes == 0) {
            lanes.remove(key);
        }
        return turn;
    }

    private void expire(TableGroup key, Turn turn) {
        synchronized (this) {
            Lane lane = lanes.get(key);
            if (turn.granted().isDone() || lane == null || !lane.waiting.remove(turn)) {
                return;
            }
            rejected++;
        }
        turn.granted().completeExceptionally(new Groups.OverloadedException(Rejection.TIMEOUT));
    }
}
