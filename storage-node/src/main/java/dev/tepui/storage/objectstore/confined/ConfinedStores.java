package dev.tepui.storage.objectstore.confined;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStores;
import java.util.Comparator;
import java.util.List;

/** Keeps imports and exports inside the pool's allowed locations, and out of the backups of every pool. */
public final class ConfinedStores implements ObjectStores {
    private final ObjectStores stores;
    private final StoreLocation backups;
    private final List<StoreLocation> allowed;

    /**
     * Takes ownership of {@code stores}.
     *
     * @param backups the location of {@link #ofPool}
     */
    public ConfinedStores(ObjectStores stores, StoreLocation backups, List<StoreLocation> allowed) {
        this.stores = stores;
        this.backups = backups;
        this.allowed = List.copyOf(allowed);
    }

    @Override
    public ObjectStore ofPool() {
        return stores.ofPool();
    }

    /** The result caches which folders hold backups, so use it for one part of a job only. */
    @Override
    public ObjectStore bucket(String name) {
        return new ConfinedBucket(name, stores.bucket(name), backups, allowed);
    }

    @Override
    public String allowedPrefix(String bucket, String name) {
        return allowed.stream()
                .filter(location -> location.contains(bucket, name))
                .map(StoreLocation::prefix)
                .min(Comparator.comparingInt(String::length))
                .orElse("");
    }

    @Override
    public void close() {
        stores.close();
    }
}
