package dev.tepui.storage.objectstore.remote;

/**
 * The buckets that one identity can access at one endpoint. It sends no request and loads no client until one is used.
 */
public interface StoreAccount extends AutoCloseable {
    Bucket bucket(String name);

    @Override
    default void close() {}
}
