package dev.tepui.storage.objectstore.memory;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A locked bucket at its worst: it rejects overwrites and deletions, and loses the response to every successful write,
 * so that the caller gets the rejection of its client's retry.
 */
public record LockedStore(ObjectStore store) implements ObjectStore {
    /** Locks all buckets. */
    public static ObjectStores ofAll(ObjectStores stores) {
        return new ObjectStores() {
            @Override
            public ObjectStore ofPool() {
                return new LockedStore(stores.ofPool());
            }

            @Override
            public ObjectStore bucket(String name) {
                return new LockedStore(stores.bucket(name));
            }
        };
    }

    @Override
    public void put(String name, byte[] content) {
        if (!exists(name)) {
            store.put(name, content);
        }
        throw locked(name);
    }

    @Override
    public InputStream get(String name) {
        return store.get(name);
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        store.list(prefix, visitor);
    }

    @Override
    public void delete(String name) {
        if (exists(name)) {
            throw locked(name);
        }
    }

    private boolean exists(String name) {
        List<String> names = new ArrayList<>();
        try {
            store.list(name, entry -> names.add(entry.name()));
        } catch (ObjectStoreException failure) {
            // The first write creates a bucket that is a directory.
            if (failure.kind() != ObjectStoreException.Kind.NO_SUCH_BUCKET) {
                throw failure;
            }
        }
        return names.contains(name);
    }

    private static ObjectStoreException locked(String name) {
        return new ObjectStoreException(ObjectStoreException.Kind.LOCKED, "object " + name + " is locked", null);
    }
}
