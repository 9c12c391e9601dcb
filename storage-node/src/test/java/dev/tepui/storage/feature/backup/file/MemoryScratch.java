package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.memory.MemoryStore;

/** A scratch space in memory. */
public record MemoryScratch(Store store) implements ScratchSpace {
    public MemoryScratch() {
        this(new MemoryStore());
    }

    @Override
    public void close() {
        store.close();
    }
}
