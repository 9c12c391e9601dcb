package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.Stages;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The items of a target in this pool.
 *
 * @param work the kind under which writes are paid from the background budget
 */
record SessionItems(MigrationSession session, LoadWindow window, BackgroundRunner runner, Work work)
        implements TargetItems, ItemLoader.Target<MigrationWrite> {
    private static final int PAGE_ITEMS_MAX = 5_000;

    /** The key, the version and the framing of a write in a log entry. */
    private static final int WRITE_OVERHEAD_BYTES = 50;

    @Override
    public void write(List<MigrationWrite> writes) throws InterruptedException {
        ItemLoader<MigrationWrite> loader = new ItemLoader<>(runner, work, window, this);
        for (MigrationWrite write : writes) {
            loader.add(write);
        }
        loader.drain();
    }

    /** The session routes the writes of a batch itself. */
    @Override
    public int groupCount() {
        return 1;
    }

    @Override
    public int groupOf(MigrationWrite write) {
        return 0;
    }

    @Override
    public int bytesOf(MigrationWrite write) {
        return (int) Chunks.sizeOf(write.item()) + WRITE_OVERHEAD_BYTES;
    }

    /** A failure ends the load, because the migration retries it and reports it in its status. */
    @Override
    public CompletionStage<Supplier<List<MigrationWrite>>> send(int group, List<MigrationWrite> writes) {
        return session.write(writes).handle((won, failure) -> () -> switch (Stages.unwrap(failure)) {
            case null -> List.of();
            case IllegalArgumentException invalid ->
                throw new MigrationException(
                        Problems.INVALID_ITEM,
                        "An item of the source is larger than 400 KB, or its key is not valid for this table.");
            case RuntimeException other -> throw other;
            default -> throw new IllegalStateException(failure);
        });
    }

    @Override
    public List<Item> get(List<Item> keys) throws InterruptedException {
        return Stages.await(session.get(keys));
    }

    @Override
    public Page scan(Bytes afterOrNull) throws InterruptedException {
        var page = Stages.await(session.scan(afterOrNull, PAGE_ITEMS_MAX));
        long bytes = page.items().stream().mapToLong(Chunks::sizeOf).sum();
        Stages.await(runner.budget().spend(work, Costs.ofRead(page.items().size(), bytes)));
        return new Page(page.items(), page.next());
    }
}
