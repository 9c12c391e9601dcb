package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ReadOnlyStore;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.task.Pacer;
import java.util.function.Predicate;

/** Reads an object store for background work, which pays for decoding each object before it gets it. */
public record PacedStore(ObjectStore store, Pacer pacer) implements ReadOnlyStore {
    /** About how much larger an archive's object is once it is decompressed. */
    private static final int EXPANSION = 4;

    @Override
    public byte[] read(String name) {
        byte[] content = store.read(name);
        pacer.pace(EXPANSION * Costs.ofBytes(content.length));
        return content;
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        store.list(prefix, visitor);
    }
}
