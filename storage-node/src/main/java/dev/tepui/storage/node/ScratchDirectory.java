package dev.tepui.storage.node;

import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Provides temporary on-disk stores for external sorting. Files that a process leaves behind are removed by the next
 * one. Thread-safe.
 */
final class ScratchDirectory implements ScratchSpace.Factory {
    /** The memory of each store, which is enough to write files of a good size. */
    private static final long BUFFER_BYTES = 16L << 20;

    private final Path root;
    private final long reserve;
    private final boolean encrypted;
    private final AtomicLong opened = new AtomicLong();

    /**
     * Empties the directory.
     *
     * @param reserve the space that must stay free on the volume: in bytes, or {@link Disk#AUTOMATIC_RESERVE}
     * @param encrypted whether files are encrypted, with keys that are never persisted
     */
    ScratchDirectory(Path root, long reserve, boolean encrypted) {
        this.root = root;
        this.reserve = reserve;
        this.encrypted = encrypted;
        remove(root);
    }

    @Override
    public ScratchSpace open() {
        Path directory = root.resolve(Long.toString(opened.incrementAndGet()));
        create(directory);
        File volume = directory.toFile();
        long diskBytes = usableBytes(volume.getUsableSpace(), Disk.reserveBytes(volume.getTotalSpace(), reserve));
        StoreLimits limits = new StoreLimits(BUFFER_BYTES, BUFFER_BYTES, diskBytes);
        Store store = RocksStore.open(directory, limits, encrypted ? KeyRing.ofThisProcess() : null);
        return new ScratchSpace() {
            @Override
            public Store store() {
                return store;
            }

            @Override
            public void close() {
                try {
                    store.close();
                } catch (StoreException full) {
                    // The store could not flush data that is no longer needed.
                } finally {
                    remove(directory);
                }
            }
        };
    }

    /** Leaves the rest for table data, so that scratch files never cause client writes to be rejected. */
    static long usableBytes(long freeBytes, long reserveBytes) {
        return Math.max(1, (freeBytes - reserveBytes) / 2);
    }

    private static void create(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new StoreException("cannot create " + directory + ": " + FailureText.of(e), e);
        }
    }

    private static void remove(Path directory) {
        try {
            DirectoryTrees.delete(directory);
        } catch (IOException e) {
            throw new StoreException("cannot remove " + directory + ": " + FailureText.of(e), e);
        }
    }
}
