package dev.tepui.storage.feature.dax.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.task.Timing;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the entries of the cache within a limit. Each account in use has a share of its own, and a smaller one for its
 * Scan pages. An entry evicts only entries of its share. Thread-safe.
 */
final class CacheMemory {
    /** Whose entries a share holds. */
    record Share(Account account, boolean isScan) {
        private static final int SCAN_PARTS = 1;
        private static final int OTHER_PARTS = 3;

        int parts() {
            return isScan ? SCAN_PARTS : OTHER_PARTS;
        }
    }

    private final long maxBytes;
    private final Timing timing;
    private final Map<Share, Cache<Object, CacheEntry>> shares = new ConcurrentHashMap<>();

    CacheMemory(long maxBytes, Timing timing) {
        this.maxBytes = maxBytes;
        this.timing = timing;
    }

    /** Returns null unless there is a fresh entry. */
    CacheEntry find(Share share, Object key) {
        Cache<Object, CacheEntry> entries = shares.get(share);
        CacheEntry entry = entries == null ? null : entries.getIfPresent(key);
        return entry != null && entry.isFresh(timing.nowNanos()) ? entry : null;
    }

    void put(Share share, Object key, CacheEntry entry) {
        Cache<Object, CacheEntry> entries = shares.get(share);
        (entries == null ? open(share) : entries).put(key, entry);
    }

    private synchronized Cache<Object, CacheEntry> open(Share share) {
        Cache<Object, CacheEntry> entries = shares.computeIfAbsent(
                share,
                absent -> Caffeine.newBuilder()
                        .maximumWeight(maxBytes)
                        .weigher((Object key, CacheEntry entry) -> Math.toIntExact(entry.bytes()))
                        .expireAfterAccess(Duration.ofNanos(Invalidations.IDLE_MAX_NANOS))
                        .ticker(timing::nowNanos)
                        .executor(Runnable::run)
                        .build());
        divide();
        return entries;
    }

    /** Removes idle entries, and gives the memory of empty shares to the others. */
    synchronized void cleanUp() {
        shares.values().forEach(Cache::cleanUp);
        if (shares.values().removeIf(entries -> entries.estimatedSize() == 0)) {
            divide();
        }
    }

    private void divide() {
        int parts = shares.keySet().stream().mapToInt(Share::parts).sum();
        shares.forEach((share, entries) -> eviction(entries).setMaximum(maxBytes * share.parts() / parts));
    }

    long usedBytes() {
        return shares.values().stream()
                .mapToLong(entries -> eviction(entries).weightedSize().orElseThrow())
                .sum();
    }

    long maxBytes() {
        return maxBytes;
    }

    private static Policy.Eviction<Object, CacheEntry> eviction(Cache<Object, CacheEntry> entries) {
        return entries.policy().eviction().orElseThrow();
    }
}
