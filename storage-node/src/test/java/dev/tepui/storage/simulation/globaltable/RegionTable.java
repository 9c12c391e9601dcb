package dev.tepui.storage.simulation.globaltable;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.ItemVersionSummary;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A model of a table in one region, with maps instead of groups but with the real rules. */
final class RegionTable {
    /** A client's write or deletion. */
    record Write(int number, int key, VersionTimestamp stamp, boolean exists, long expiresAtMillis, Write before) {
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return number;
        }

        @Override
        public String toString() {
            return (exists ? "put " : "delete ") + number + " over " + (before == null ? "nothing" : before.number)
                    + " at " + stamp.millis() + "." + stamp.counter() + " in " + stamp.region();
        }
    }

    /**
     * A stored version.
     *
     * @param write the write that produced it; for an expiry, the write of the expired item
     * @param sinceMillis when it arrived here, on the region's clock
     */
    record Version(VersionTimestamp stamp, boolean exists, Write write, long sinceMillis) {}

    /** A version in flight. */
    record Sent(int key, Version version) {}

    /** A recorded change; {@code atMillis} is true time. */
    record Change(int key, long atMillis, boolean isCopy) {}

    /** The replication backlog for a table in another region. */
    static final class Capture {
        final Deque<Integer> toCopy = new ArrayDeque<>();
        final Deque<Change> waiting = new ArrayDeque<>();

        /** The current send attempt, the number of changes that it covers, and the deadline for its response. */
        List<Sent> attempt;

        int changes;
        long untilMillis;

        boolean isCopied() {
            return toCopy.isEmpty() && waiting.stream().noneMatch(Change::isCopy);
        }

        /** Returns whether a change recorded before the given time is still pending. */
        boolean isBehind(long beforeMillis) {
            return waiting.stream().anyMatch(change -> change.atMillis() < beforeMillis);
        }
    }

    final String region;
    final String id;
    final SortedMap<Integer, Version> versions = new TreeMap<>();
    final Map<RegionTable, Capture> captures = new LinkedHashMap<>();

    /** Every write that has ever arrived here, including discarded and purged ones. */
    final Set<Write> heard = new HashSet<>();

    boolean isFilled;
    TombstoneWatermark proof = TombstoneWatermark.NONE;

    private long latestMillis;

    RegionTable(String region, int number) {
        this.region = region;
        this.id = region + " " + number;
    }

    /** Clocks can be set back, but a group's time cannot. */
    long groupMillis(long clockMillis) {
        latestMillis = Math.max(latestMillis, clockMillis);
        return latestMillis;
    }

    void keep(int key, Version version, long trueMillis) {
        versions.put(key, version);
        captures.values().forEach(capture -> capture.waiting.add(new Change(key, trueMillis, false)));
    }

    /** Records a version again. */
    void repeat(int key, long trueMillis) {
        if (versions.containsKey(key)) {
            keep(key, versions.get(key), trueMillis);
        }
    }

    /** Starts replicating to another table. */
    void join(RegionTable other, boolean copies) {
        Capture capture = new Capture();
        if (copies) {
            capture.toCopy.addAll(versions.keySet());
        }
        captures.put(other, capture);
    }

    static Bytes keyOf(int key) {
        return new Bytes(new byte[] {'k', (byte) key});
    }

    static ItemVersionSummary known(int key, Version version) {
        return new ItemVersionSummary(keyOf(key), version.stamp(), version.exists(), ContentDigest.NONE);
    }

    /** Returns the version timestamp of an item or its tombstone; null if there is neither. */
    VersionTimestamp stampOf(int key) {
        Version version = versions.get(key);
        return version == null ? null : version.stamp();
    }

    /** Purges the tombstones that arrived before the given time. */
    void forget(long beforeMillis) {
        versions.values().removeIf(version -> !version.exists() && version.sinceMillis() < beforeMillis);
    }
}
