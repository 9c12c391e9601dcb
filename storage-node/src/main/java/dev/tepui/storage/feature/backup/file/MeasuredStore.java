package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.objectstore.ObjectStore;
import java.io.InputStream;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Knows the size of the objects in one directory, from its last listing and the writes since. Thread-safe. */
final class MeasuredStore implements ObjectStore {
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final ObjectStore store;
    private final String directory;
    private final AtomicLong bytes = new AtomicLong(UNKNOWN);

    MeasuredStore(ObjectStore store, String directory) {
        this.store = store;
        this.directory = directory;
    }

    /** Empty before the first listing. Deleted objects count until the next one. */
    OptionalLong bytes() {
        long known = bytes.get();
        return known < 0 ? OptionalLong.empty() : OptionalLong.of(known);
    }

    @Override
    public void put(String name, byte[] content) {
        store.put(name, content);
        bytes.addAndGet(content.length);
    }

    @Override
    public InputStream get(String name) {
        return store.get(name);
    }

    /** A listing of the directory must visit all its objects. */
    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        AtomicLong listed = new AtomicLong();
        store.list(prefix, entry -> {
            listed.addAndGet(entry.bytes());
            return visitor.test(entry);
        });
        if (prefix.equals(directory)) {
            bytes.set(listed.get());
        }
    }

    @Override
    public void delete(String name) {
        store.delete(name);
    }
}
