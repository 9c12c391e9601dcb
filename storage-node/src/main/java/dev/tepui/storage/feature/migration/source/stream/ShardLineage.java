package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ListedShard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The shards of a stream and the position in each. A listing may omit any shard for a while, so the lineage remembers
 * the shards of earlier listings, and a shard becomes readable only after its parent has been finished. Deterministic,
 * and not thread-safe.
 */
final class ShardLineage {
    /** A shard that was finished this long ago has left DynamoDB's listing for good. */
    private static final long FORGET_MILLIS = Duration.ofHours(25).toMillis();

    /** A source may keep shards for longer, and omit one from a few listings. */
    private static final long UNLISTED_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Map<String, Shard> shards = new TreeMap<>();

    /** Since when each finished shard has been missing from every listing. */
    private final Map<String, Long> unlistedSince = new HashMap<>();

    /** The parents that were missing at the start, although their children were younger than the retention period. */
    private final Set<String> presumedTrimmed;

    ShardLineage(Collection<Shard> known, Collection<String> presumedTrimmed) {
        known.forEach(shard -> shards.put(shard.id(), shard));
        this.presumedTrimmed = new TreeSet<>(presumedTrimmed);
    }

    /** The lineage of a new follower. Without an export, it skips closed shards, whose changes the Scan will see. */
    static ShardLineage start(StreamOrigin origin, Map<String, ListedShard> listing, long nowMillis) {
        ShardLineage lineage = new ShardLineage(List.of(), lateParents(listing, nowMillis));
        Set<String> parents = new HashSet<>();
        listing.values().forEach(listed -> parents.add(listed.parentId()));
        for (ListedShard listed : listing.values()) {
            Shard shard = Shard.unread(listed);
            boolean isSkipped = !origin.isExport() && (listed.isClosed() || parents.contains(listed.id()));
            lineage.shards.put(shard.id(), isSkipped ? shard.finished(nowMillis) : shard);
            if (listed.parentId() != null && !listing.containsKey(listed.parentId())) {
                lineage.shards.put(listed.parentId(), Shard.unlisted(listed.parentId(), nowMillis));
            }
        }
        return lineage;
    }

    /** The parents that a listing lacks, although they closed too recently to have been trimmed. */
    static List<String> lateParents(Map<String, ListedShard> listing, long nowMillis) {
        return listing.values().stream()
                .filter(shard -> shard.parentId() != null && !listing.containsKey(shard.parentId()))
                .filter(shard -> nowMillis - Shard.createdMillis(shard.id(), nowMillis) < StreamOrigin.RETAINED_MILLIS)
                .map(ListedShard::parentId)
                .toList();
    }

    /**
     * Adds the new shards of a listing, and forgets old ones.
     *
     * @throws SourceException with {@code STREAM_GAP} if a shard appears after its descendants have been read
     */
    void merge(Map<String, ListedShard> listing, long nowMillis) {
        for (ListedShard listed : listing.values()) {
            if (presumedTrimmed.contains(listed.id())) {
                throw gap("shard " + listed.id() + " was listed only after its children had been read");
            }
            if (isFinished(listed.id())) {
                finishAncestors(listed, listing, nowMillis);
            }
        }
        listing.values().forEach(listed -> shards.putIfAbsent(listed.id(), Shard.unread(listed)));
        forget(listing, nowMillis);
    }

    /**
     * Completes the ancestry of a finished shard. Reading an unknown ancestor would deliver old changes after newer
     * ones.
     */
    private void finishAncestors(ListedShard finished, Map<String, ListedShard> listing, long nowMillis) {
        ListedShard child = finished;
        while (child != null) {
            if (shards.get(child.id()).isUnlisted()) {
                update(Shard.unread(child).finished(nowMillis));
            }
            if (child.parentId() == null || shards.containsKey(child.parentId())) {
                return;
            }
            update(Shard.unlisted(child.parentId(), nowMillis));
            child = listing.get(child.parentId());
        }
    }

    private void forget(Map<String, ListedShard> listing, long nowMillis) {
        Set<String> needed = new HashSet<>(listing.keySet());
        listing.values().forEach(listed -> needed.add(listed.parentId()));
        shards.values().stream().filter(shard -> !shard.isFinished()).forEach(shard -> needed.add(shard.parentId()));
        needed.addAll(childless());
        unlistedSince.keySet().removeAll(needed);
        for (Shard shard : shards()) {
            if (shard.isFinished()
                    && !needed.contains(shard.id())
                    && nowMillis - unlistedSince.computeIfAbsent(shard.id(), id -> nowMillis) >= UNLISTED_MILLIS
                    && nowMillis - shard.finishedMillis() > FORGET_MILLIS) {
                shards.remove(shard.id());
                unlistedSince.remove(shard.id());
            }
        }
        presumedTrimmed.retainAll(shards.keySet());
    }

    /** The unfinished shards that have no parent, or a finished one. */
    List<Shard> readable() {
        return shards.values().stream()
                .filter(shard -> !shard.isFinished() && (shard.parentId() == null || isFinished(shard.parentId())))
                .map(shard -> shard.parentId() == null ? shard : shard.childOf(shards.get(shard.parentId())))
                .toList();
    }

    /** The parents of unfinished shards that have never been listed. They are late, or were trimmed unread. */
    List<String> missingParents() {
        return shards.values().stream()
                .filter(shard -> !shard.isFinished() && shard.parentId() != null)
                .map(Shard::parentId)
                .filter(parent -> !shards.containsKey(parent))
                .toList();
    }

    /** The finished shards whose children have not been listed yet. Every closed shard of a live stream has one. */
    List<String> childless() {
        Set<String> parents = new HashSet<>();
        shards.values().forEach(shard -> parents.add(shard.parentId()));
        return shards.values().stream()
                .filter(shard -> shard.isFinished() && !parents.contains(shard.id()) && !shard.isUnlisted())
                .map(Shard::id)
                .toList();
    }

    /** The number of shards that are being read or wait for an ancestor. */
    long unfinished() {
        return shards.values().stream().filter(shard -> !shard.isFinished()).count();
    }

    /** When the most recent shard was finished; 0 if none has been. */
    long lastFinishedMillis() {
        return shards.values().stream().mapToLong(Shard::finishedMillis).max().orElse(0);
    }

    /** Replaces the position of a shard. */
    void update(Shard shard) {
        shards.put(shard.id(), shard);
    }

    List<Shard> shards() {
        return new ArrayList<>(shards.values());
    }

    Set<String> presumedTrimmed() {
        return presumedTrimmed;
    }

    private boolean isFinished(String id) {
        Shard shard = shards.get(id);
        return shard != null && shard.isFinished();
    }

    /** The failure for changes that may have been lost. */
    static SourceException gap(String cause) {
        return new SourceException(SourceException.Kind.STREAM_GAP, "The source's stream has a gap: " + cause + ".");
    }
}
