package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.BinaryReader;

/**
 * Adds the items of large sorted runs to the store as files. Used only by the applying thread.
 *
 * <p>A file is durable before the applied index of its entry. Only runs may be replayed on a store that already has it,
 * because they read no items. All other earlier entries are therefore flushed first.
 */
final class RunIngestion {

    private final Store store;
    private boolean needsFlush = true;

    RunIngestion(Store store) {
        this.store = store;
    }

    /** Follows every command that the group applies. */
    void record(Command command) {
        needsFlush |= !(command instanceof Command.LoadRun);
    }

    /** Returns the writes of an entry without those that it has ingested. All earlier entries must be in the store. */
    WriteBatch ingest(Command command, WriteBatch writes) {
        if (!(command instanceof Command.LoadRun run)) {
            return writes;
        }
        WriteBatch items = new WriteBatch();
        WriteBatch rest = new WriteBatch();
        long bytes = 0;
        for (WriteBatch.Change change : writes.changes()) {
            if (change instanceof WriteBatch.Put(var family, var key, var value)
                    && family == Family.ITEMS
                    && new BinaryReader(key).getInt() == run.number()) {
                items.changes().add(change);
                bytes += key.length + value.length;
            } else {
                rest.changes().add(change);
            }
        }
        if (!store.isWorthIngesting(bytes)) {
            return writes;
        }
        if (needsFlush) {
            store.flush();
            needsFlush = false;
        }
        store.ingest(items);
        return rest;
    }
}
