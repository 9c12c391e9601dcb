package dev.tepui.storage.background.runner;

import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.Stages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/**
 * Writes many items in batches, each of which is one log entry, and retries those that a group has not taken. The
 * caller blocks while the {@link LoadWindow} is full or the background budget is spent. Not thread-safe: responses are
 * handled on the caller's thread.
 */
public final class ItemLoader<T> {
    private static final int BATCH_MAX_BYTES = 256 << 10;

    /** The maximum bytes buffered for all groups together. */
    private static final int BUFFERED_MAX_BYTES = 4 << 20;

    /** How long items are retried without any progress, while a group has no leader or its disks are full. */
    private static final long RETRY_TIMEOUT_MILLIS = 60_000;

    private static final long FAILURE_PAUSE_MILLIS = 250;

    /** Locks are held for milliseconds, and a member learns of a split as quickly. */
    private static final long CONFLICT_PAUSE_MILLIS = 10;

    /** Where the items go. */
    public interface Target<T> {
        /** The number of groups. */
        int groupCount();

        /** The group that owns an item now. */
        int groupOf(T item);

        /** The approximate size of an item in memory. */
        int bytesOf(T item);

        /**
         * Sends a batch. If the stage fails, the whole batch is retried. Its result is called on the loader's thread,
         * and returns the items to retry or throws to end the load.
         */
        CompletionStage<Supplier<List<T>>> send(int group, List<T> items);
    }

    private static final class Batch<T> {
        private final List<T> items = new ArrayList<>();
        private int bytes;
    }

    /** One of result and failure is null. */
    private record Response<T>(List<T> items, Supplier<List<T>> result, Throwable failure) {}

    private final BackgroundRunner runner;
    private final Work work;
    private final LoadWindow window;
    private final Target<T> target;
    private final Queue<T> pending = new ArrayDeque<>();
    private final Map<Integer, Batch<T>> batches = new HashMap<>();
    private final BlockingQueue<Response<T>> responses = new LinkedBlockingQueue<>();
    private int unhandled;
    private int batchBytes;
    private OptionalLong stalledSinceMillis = OptionalLong.empty();

    /** Creates a loader. Several may share a window. */
    public ItemLoader(BackgroundRunner runner, Work work, LoadWindow window, Target<T> target) {
        this.runner = runner;
        this.work = work;
        this.window = window;
        this.target = target;
        batchBytes = batchBytes();
    }

    /** Adds an item. */
    public void add(T item) throws InterruptedException {
        pending.add(item);
        batchPending();
    }

    /** Returns when no item is buffered or in flight. */
    public void drain() throws InterruptedException {
        while (!batches.isEmpty() || unhandled > 0) {
            for (int group : List.copyOf(batches.keySet())) {
                send(group);
            }
            if (pending.isEmpty() && unhandled > 0) {
                handle(responses.take());
            }
            batchPending();
        }
    }

    private void batchPending() throws InterruptedException {
        for (T item = pending.poll(); item != null; item = pending.poll()) {
            int group = target.groupOf(item);
            Batch<T> batch = batches.computeIfAbsent(group, none -> new Batch<>());
            batch.items.add(item);
            batch.bytes += target.bytesOf(item);
            if (batch.bytes >= batchBytes) {
                send(group);
            }
        }
    }

    private void send(int group) throws InterruptedException {
        Batch<T> batch = batches.remove(group);
        Stages.await(runner.budget().spend(work, Costs.ofWrite(batch.items.size(), batch.bytes)));
        window.acquire(batch.bytes);
        long sentMillis = runner.nowMillis();
        unhandled++;
        target.send(group, batch.items).whenComplete((result, failure) -> {
            window.release(batch.bytes, runner.nowMillis() - sentMillis);
            responses.add(new Response<>(batch.items, result, failure));
        });
        batchBytes = batchBytes();
        handle(responses.poll());
    }

    private int batchBytes() {
        int most = Math.min(BATCH_MAX_BYTES, BUFFERED_MAX_BYTES / target.groupCount());
        return Math.min(most, Math.min(window.batchBytes(), runner.budget().stepBytes()));
    }

    /** Handles a response and all that have arrived after it, and then pauses once if they ask for that. */
    private void handle(Response<T> firstOrNull) throws InterruptedException {
        long pauseMillis = 0;
        for (Response<T> response = firstOrNull; response != null; response = responses.poll()) {
            unhandled--;
            pauseMillis = Math.max(pauseMillis, settle(response));
        }
        if (pauseMillis > 0) {
            runner.pause(pauseMillis);
        }
    }

    /** Returns the pause before the response's items are retried. */
    private long settle(Response<T> response) {
        if (response.failure() != null
                && Stages.unwrap(response.failure()) instanceof Groups.QuotaExceededException exceeded) {
            // Only a person can end this wait, so the caller must not hold its resources meanwhile.
            throw exceeded;
        }
        List<T> left = response.failure() == null ? response.result().get() : response.items();
        pending.addAll(left);
        if (left.size() < response.items().size()) {
            stalledSinceMillis = OptionalLong.empty();
            return 0;
        }
        long now = runner.nowMillis();
        stalledSinceMillis = OptionalLong.of(stalledSinceMillis.orElse(now));
        if (now - stalledSinceMillis.getAsLong() >= RETRY_TIMEOUT_MILLIS) {
            throw new Groups.UnavailableException("cannot write items: "
                    + (response.failure() == null
                            ? "a transaction has locked them, or their group is being split"
                            : FailureReason.of(Stages.unwrap(response.failure()))));
        }
        return response.failure() == null ? CONFLICT_PAUSE_MILLIS : FAILURE_PAUSE_MILLIS;
    }
}
