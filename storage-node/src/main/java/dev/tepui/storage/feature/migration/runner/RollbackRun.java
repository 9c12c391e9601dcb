package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.expression.Comparison;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The part of a rollback after reverse replication has drained. A request that was delayed can have replaced a newer
 * item at the source. The run therefore reads the source's stream for the quiet period. If the tables may then differ,
 * it restores at the source every item that has been written in the table since the cutover. Not thread-safe.
 */
final class RollbackRun {
    private final MigrationSession session;
    private final SourceTable source;
    private final Transfer transfer;
    private final long consumersVersion;
    private final long quietUntilMillis;
    private Bytes cursor;

    /** {@code table} is closed, and the source has acknowledged all its changes. */
    RollbackRun(MigrationSession session, SourceTable source, Transfer transfer, Table table) {
        this.session = session;
        this.source = source;
        this.transfer = transfer;
        consumersVersion = table.consumers().version();
        quietUntilMillis =
                transfer.poolTime().timestampMillis() + table.migration().spec().quietMillis();
    }

    /** Whether the table has stayed closed since the run began. */
    boolean fits(Table table) {
        return table.consumers().version() == consumersVersion;
    }

    /** The time up to which the source's stream must have been consumed before {@link #tryRestore}. */
    long quietUntilMillis() {
        return quietUntilMillis;
    }

    /** Restores the next page of items, and returns whether it was the last. */
    boolean tryRestore() throws InterruptedException {
        MigrationSession.Page page = Stages.await(session.writtenKeys(cursor));
        if (!page.items().isEmpty()) {
            restore(page.items());
        }
        cursor = page.next();
        return cursor == null;
    }

    private void restore(List<Item> keys) throws InterruptedException {
        Map<Bytes, Item> present =
                transfer.source().get(keys, (items, sequence) -> transfer.keys().byPosition(items));
        List<Item> wanted = transfer.target().get(keys);
        List<Item> puts = new ArrayList<>();
        List<Item> deletedKeys = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Item item = wanted.get(i);
            if (!Comparison.equalItems(item, present.get(transfer.keys().position(keys.get(i))))) {
                (item == null ? deletedKeys : puts).add(item == null ? keys.get(i) : item);
            }
        }
        if (!puts.isEmpty() || !deletedKeys.isEmpty()) {
            transfer.sourceCheck().run();
            // A former runner must not write, because the application may already use the source.
            if (!Stages.await(session.isReverseDrained())) {
                throw new Groups.UnavailableException("the table has been reopened");
            }
            source.write(puts, deletedKeys, () -> {});
        }
    }
}
