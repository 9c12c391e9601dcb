package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStores;

/**
 * Object stores in the buckets of an account. The pool's backups are below a prefix, which is empty or ends with a
 * slash.
 */
public record RemoteStores(StoreAccount account, String poolBucket, String poolPrefix) implements ObjectStores {
    @Override
    public ObjectStore ofPool() {
        return new RemoteStore(account.bucket(poolBucket), poolPrefix);
    }

    @Override
    public ObjectStore bucket(String name) {
        return new RemoteStore(account.bucket(name), "");
    }

    @Override
    public void close() {
        account.close();
    }
}
