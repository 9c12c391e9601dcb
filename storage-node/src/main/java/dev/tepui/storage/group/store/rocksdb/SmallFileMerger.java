package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Merges the small files of sorted loads once there are many. RocksDB never compacts a file that overlaps no other, and
 * each flush or ingestion takes time in proportion to the number of files.
 */
final class SmallFileMerger {
    /** A load of about a gigabyte is not rewritten. */
    static final int SURPLUS_FILES_MAX = 500;

    private static final int FULL_FILES_PER_STEP = 4;

    /** A step divides the number of its files by at least four. */
    private static final int MERGED_FILES_MIN = 4 * FULL_FILES_PER_STEP;

    /** The table number of an item's key is never negative. */
    private static final Store.Range ALL_ITEMS =
            new Store.Range(Family.ITEMS, new byte[] {0}, new byte[] {(byte) 0xFF});

    private final RocksStore store;
    private final long fileBytes;

    /** Listing the files is expensive, too. An earlier process may have left many. */
    private final AtomicBoolean mayHaveWork = new AtomicBoolean(true);

    SmallFileMerger(RocksStore store, long fileBytes) {
        this.store = store;
        this.fileBytes = fileBytes;
    }

    /** Thread-safe. */
    void recordIngestion() {
        mayHaveWork.set(true);
    }

    /** Merges the files of one range, and returns whether there was one. Blocks. One thread at a time. */
    boolean step(long usableBytes) {
        if (!mayHaveWork.getAndSet(false)) {
            return false;
        }
        Optional<Store.Range> range = next(store.files(Family.ITEMS), usableBytes);
        if (range.isPresent()) {
            mayHaveWork.set(true);
            store.compact(range.get());
        }
        return range.isPresent();
    }

    private Optional<Store.Range> next(SstFiles files, long usableBytes) {
        if (files.all().size() - files.bytes(file -> true) / fileBytes <= SURPLUS_FILES_MAX) {
            return Optional.empty();
        }
        return files.slice(ALL_ITEMS, FULL_FILES_PER_STEP * fileBytes).stream()
                .max(Comparator.comparingLong(files::countWithin))
                .filter(slice -> files.countWithin(slice) >= MERGED_FILES_MIN)
                .filter(slice -> files.compactionBytes(slice, file -> false) <= usableBytes);
    }
}
