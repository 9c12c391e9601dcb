package dev.tepui.storage.objectstore;

import dev.tepui.storage.objectstore.ObjectStoreException.Kind;

/** Provides access to the buckets of the object store that is configured for a pool. Thread-safe. */
public interface ObjectStores extends AutoCloseable {
    /**
     * Returns the store for the pool's backups, with names relative to the configured prefix. Null if no object store
     * is configured.
     */
    ObjectStore ofPool();

    /**
     * Returns another bucket of the same store, for import and export files. A missing bucket is detected only on use.
     */
    ObjectStore bucket(String name);

    /** The widest folder around an object that imports and exports may use; empty if that is the whole bucket. */
    default String allowedPrefix(String bucket, String name) {
        return "";
    }

    /** Releases resources. No further requests may be made. */
    @Override
    default void close() {}

    /** Returns the instance for a pool without an object store. */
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
