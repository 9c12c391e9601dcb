package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.task.OperationalException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts key ranges with deleted data. RocksDB flushes and compacts only as new data arrives, so a member that
 * rejects writes because its disk is almost full would never get the space back.
 *
 * <p>Ranges are compacted in slices, the most rewarding first. Space therefore returns gradually, each step needs
 * little free space, and a dropped table does not wait for a long compaction of another one. One thread at a time.
 */
final class SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

    /** The share of a range that must be garbage. This bounds the extra write amplification to three. */
    private static final double MIN_GARBAGE_SHARE = 0.25;

    private static final double URGENT_MIN_GARBAGE_SHARE = 0.01;
    private static final long URGENT_MIN_BYTES = 256 << 10;
    private static final int FILES_PER_SLICE = 4;

    /** The rest of the free space is for the Raft log and for flushes. */
    static final double USABLE_FREE_SHARE = 0.75;

    /**
     * A part of {@code garbage} that waits for its compaction.
     *
     * @param share how much of it is garbage, 0 to 1
     * @param sequence a snapshot from before this sequence number may still see the deleted entries
     */
    private record Slice(GarbageRange garbage, Store.Range range, double share, long sequence) {}

    private final RocksStore store;
    private final GarbageTracker tracker;
    private final long fileBytes;
    private final List<Slice> slices = new ArrayList<>();
    private long flushedSequence;

    /** Starts with the tombstones that earlier processes left in the files. */
    SpaceReclaimer(RocksStore store, GarbageTracker tracker, long fileBytes) {
        this.store = store;
        this.tracker = tracker;
        this.fileBytes = fileBytes;
        for (Family family : Family.values()) {
            store.files(family)
                    .rangesWithTombstones()
                    .forEach(range -> tracker.add(new GarbageRange(GarbageRange.Kind.UNKNOWN, range, 0)));
        }
    }

    /** See {@link Store#reclaimSpace}. */
    boolean step(boolean urgent, long freeBytes) {
        plan(urgent, freeBytes);
        List<Slice> unpinned = slices.stream()
                .filter(slice -> !store.hasSnapshotBefore(slice.sequence()))
                .sorted(Comparator.comparingDouble(Slice::share).reversed())
                .toList();
        if (unpinned.isEmpty()) {
            return false;
        }
        if (unpinned.stream().anyMatch(slice -> slice.sequence() > flushedSequence)) {
            // Tombstones take part in compactions only after they have left the memtable.
            long sequence = store.latestSequence();
            store.flush();
            flushedSequence = sequence;
        }
        Function<Family, SstFiles> files = currentFiles();
        Slice next = unpinned.stream()
                .filter(slice -> fits(slice, files, freeBytes))
                .findFirst()
                .orElseThrow(() -> new OperationalException("too little free space to compact deleted data;"
                        + " expand the volume: freeBytes=" + freeBytes));
        store.compact(next.range());
        slices.remove(next);
        return true;
    }

    private Function<Family, SstFiles> currentFiles() {
        Map<Family, SstFiles> known = new EnumMap<>(Family.class);
        return family -> known.computeIfAbsent(family, store::files);
    }

    /** Turns the garbage that is worth a compaction into slices, and keeps tracking the rest. */
    private void plan(boolean urgent, long freeBytes) {
        Function<Family, SstFiles> files = currentFiles();
        // Otherwise a mass deletion in progress would queue its table again and again.
        boolean isIdle = slices.stream().noneMatch(slice -> fits(slice, files, freeBytes));
        List<GarbageRange> chosen = new ArrayList<>();
        for (GarbageRange garbage : tracker.drain()) {
            long bytes = store.approximateBytes(garbage.range());
            if ((isIdle || garbage.kind() == GarbageRange.Kind.RANGE) && isWorthIt(garbage, bytes, files, urgent)) {
                chosen.add(garbage);
            } else if (bytes > 0) {
                tracker.add(garbage);
            }
        }
        long sequence = store.latestSequence();
        chosen.forEach(garbage -> enqueue(garbage, files, sequence));
    }

    private boolean isWorthIt(GarbageRange garbage, long bytes, Function<Family, SstFiles> files, boolean urgent) {
        if (garbage.kind() == GarbageRange.Kind.UNKNOWN) {
            return urgent && bytes >= URGENT_MIN_BYTES;
        }
        double share = share(garbage, bytes, files);
        return urgent
                ? share >= URGENT_MIN_GARBAGE_SHARE && share * bytes >= URGENT_MIN_BYTES
                : share >= MIN_GARBAGE_SHARE && share * bytes >= fileBytes;
    }

    private static double share(GarbageRange garbage, long bytes, Function<Family, SstFiles> files) {
        return switch (garbage.kind()) {
            case RANGE -> 1;
            case UNKNOWN -> 0;
            case KEYS -> {
                double entryBytes = files.apply(garbage.range().family()).entryBytes(garbage.range());
                yield Math.min(1, garbage.deletedKeys() * entryBytes / Math.max(1, bytes));
            }
        };
    }

    private void enqueue(GarbageRange garbage, Function<Family, SstFiles> files, long sequence) {
        Store.Range range = garbage.range();
        if (garbage.kind() == GarbageRange.Kind.RANGE && hasEntries(range)) {
            // The range was filled again, for example by a Raft snapshot, so its size does not indicate its garbage.
            tracker.add(new GarbageRange(GarbageRange.Kind.UNKNOWN, range, 0));
            return;
        }
        long bytes = store.approximateBytes(range);
        double share = share(garbage, bytes, files);
        files.apply(range.family())
                .slice(range, FILES_PER_SLICE * fileBytes)
                .forEach(slice -> slices.add(new Slice(garbage, slice, share, sequence)));
        LOG.info(
                "compacting deleted data family={} kind={} bytes={} garbagePercent={}",
                range.family().diskName(),
                garbage.kind(),
                bytes,
                Math.round(100 * share));
    }

    private boolean hasEntries(Store.Range range) {
        try (Cursor entries = store.scan(range.family(), range.from(), range.to(), true)) {
            return entries.next();
        }
    }

    private boolean fits(Slice slice, Function<Family, SstFiles> files, long freeBytes) {
        Store.Range whole = slice.garbage().range();
        SstFiles ofFamily = files.apply(whole.family());
        boolean isAllDead = slice.garbage().kind() == GarbageRange.Kind.RANGE;
        double liveBytes = ofFamily.bytes(file -> true) - slice.share() * store.approximateBytes(whole);
        long neededBytes = ofFamily.compactionBytes(slice.range(), file -> isAllDead && file.isWithin(whole));
        return Math.min(liveBytes, neededBytes) <= USABLE_FREE_SHARE * freeBytes;
    }
}
