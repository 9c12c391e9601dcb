package dev.tepui.storage.archive.objectstore;

import dev.tepui.storage.archive.objectstore.ObjectStoreException.Kind;

/** The object store that is configured for a pool. Safe from any thread. */
public interface ObjectStores extends AutoCloseable {
    /** Where backups are: names are relative to the configured prefix. Null when nothing is configured. */
    ObjectStore ofPool();

    /** Another bucket of the same store, for files of users; it may turn out not to exist when it is used. */
    ObjectStore bucket(String name);

    /** The widest folder around an object that imports and exports may use; empty if that is the whole bucket. */
    default String allowedPrefix(String bucket, String name) {
        return "";
    }

    /** Nothing is asked from now on. */
    @Override
    default void close() {}

    /** When nothing is configured. */
    static ObjectStores none() {
        return new ObjectStores() {
            @Override
            public ObjectStore ofPool() {
                return null;
            }

            @Override
            public ObjectStore bucket(String name) {
                throw new ObjectStoreException(
                        Kind.NO_SUCH_BUCKET,
                        "This pool has no object store: set spec.objectStore of its StoragePool",
                        null);
            }
        };
    }
}
