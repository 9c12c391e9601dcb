package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.job.LoadWindow;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.migration.MigrationSession;
import dev.tepui.storage.pool.migration.MigrationWrite;
import dev.tepui.storage.pool.placement.Scheduler;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The items of a target in this pool. Writes are paced by a {@link LoadWindow}, so that they yield to replication. */
record SessionItems(MigrationSession session, LoadWindow window, Scheduler scheduler) implements TargetItems {
    private static final int PAGE_ITEMS_MAX = 5_000;

    /** The key, the version and the framing of a write in a log entry. */
    private static final int WRITE_OVERHEAD_BYTES = 50;

    @Override
    public void write(List<MigrationWrite> writes) throws InterruptedException {
        List<CompletionStage<Integer>> sent = new ArrayList<>();
        for (var chunk : Chunks.of(writes, SessionItems::bytes, Integer.MAX_VALUE, window.batchBytes())) {
            int bytes = (int) chunk.stream().mapToLong(SessionItems::bytes).sum();
            window.acquire(bytes);
            long sentMillis = scheduler.nowMillis();
            sent.add(CompletableFuture.completedFuture(chunk)
                    .thenCompose(session::write)
                    .whenComplete((won, failure) -> window.release(bytes, scheduler.nowMillis() - sentMillis)));
        }
        try {
            for (CompletionStage<Integer> stage : sent) {
                Stages.await(stage);
            }
        } catch (IllegalArgumentException invalid) {
            throw new MigrationException(
                    Problems.INVALID_ITEM,
                    "An item of the source is larger than 400 KB, or its key is not valid for this table.");
        }
    }

    private static long bytes(MigrationWrite write) {
        return Chunks.sizeOf(write.item()) + WRITE_OVERHEAD_BYTES;
    }

    @Override
    public List<Item> get(List<Item> keys) throws InterruptedException {
        return Stages.await(session.get(keys));
    }

    @Override
    public Page scan(Bytes afterOrNull) throws InterruptedException {
        var page = Stages.await(session.scan(afterOrNull, PAGE_ITEMS_MAX));
        return new Page(page.items(), page.next());
    }
}
