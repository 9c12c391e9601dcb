package dev.tepui.storage.feature.dax.cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Lets concurrent misses of one key cause one read. The others wait for it and look into the cache again. They never
 * take over its result or its error, because they have other callers and may have begun after a write. Thread-safe.
 */
final class SharedLoads {
    private record Key(CacheMemory.Share share, Object key) {}

    private final Map<Key, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

    /**
     * Runs {@code findOrLoad} at once, or after the one that is in flight for the same key.
     *
     * @param resume continues the request after it has waited
     */
    <T> CompletionStage<T> run(
            CacheMemory.Share share, Object key, Executor resume, Supplier<CompletionStage<T>> findOrLoad) {
        Key loaded = new Key(share, key);
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> other = running.putIfAbsent(loaded, own);
        if (other != null) {
            return other.thenComposeAsync(ended -> findOrLoad.get(), resume);
        }
        return CompletableFuture.completedFuture(null)
                .thenCompose(now -> findOrLoad.get())
                .whenComplete((result, failure) -> {
                    running.remove(loaded);
                    own.complete(null);
                });
    }
}
