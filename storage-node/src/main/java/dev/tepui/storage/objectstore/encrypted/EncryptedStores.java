package dev.tepui.storage.objectstore.encrypted;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStores;

/** Encrypts the pool's own objects. Import and export files in user buckets are left unencrypted. */
public final class EncryptedStores implements ObjectStores {
    private final ObjectStores stores;
    private final ObjectStore ofPool;

    /** Takes ownership of {@code stores}. */
    public EncryptedStores(ObjectStores stores, ObjectKeys keys) {
        this.stores = stores;
        this.ofPool = new EncryptedStore(stores.ofPool(), keys);
    }

    @Override
    public ObjectStore ofPool() {
        return ofPool;
    }

    @Override
    public ObjectStore bucket(String name) {
        return stores.bucket(name);
    }

    @Override
    public String allowedPrefix(String bucket, String name) {
        return stores.allowedPrefix(bucket, name);
    }

    @Override
    public void close() {
        stores.close();
    }
}
