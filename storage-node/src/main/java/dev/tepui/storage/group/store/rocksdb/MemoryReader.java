package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Store;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.KeyMayExist;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;

/**
 * Reads values from the memtables and the block cache, never from the disk. Thread-safe.
 *
 * <p>It uses {@code keyMayExist}, because a cache-only get reports a miss with an exception, which costs more than the
 * disk read that it avoids. It passes direct buffers, because the variant with arrays looks up a Java class in each
 * call.
 */
final class MemoryReader {
    private static final int INITIAL_BYTES = 4 * 1024;

    private final RocksDB database;
    private final ReadOptions options;

    /** A read never waits, so there is at most one entry for each platform thread. */
    private final Queue<Buffers> idle = new ConcurrentLinkedQueue<>();

    private static final class Buffers {
        private ByteBuffer key = ByteBuffer.allocateDirect(INITIAL_BYTES);
        private ByteBuffer value = ByteBuffer.allocateDirect(INITIAL_BYTES);
    }

    /** The caller closes the options after the last read. */
    MemoryReader(RocksDB database, ReadOptions options) {
        this.database = database;
        this.options = options.setReadTier(ReadTier.BLOCK_CACHE_TIER);
    }

    /** Returns the stored value, null if the key has none, or {@link Store#NOT_IN_MEMORY}. */
    byte[] read(ColumnFamilyHandle family, byte[] key) {
        Buffers polled = idle.poll();
        Buffers buffers = polled == null ? new Buffers() : polled;
        try {
            return read(family, key, buffers, 0);
        } finally {
            idle.add(buffers);
        }
    }

    private byte[] read(ColumnFamilyHandle family, byte[] key, Buffers buffers, int valueBytes) {
        buffers.key = withRoom(buffers.key, key.length).put(key).flip();
        buffers.value = withRoom(buffers.value, valueBytes);
        KeyMayExist found = database.keyMayExist(family, options, buffers.key, buffers.value);
        if (found.exists == KeyMayExist.KeyMayExistEnum.kNotExist) {
            return null;
        }
        // If an index partition is not in the block cache, RocksDB reports that it found an empty value.
        if (found.exists == KeyMayExist.KeyMayExistEnum.kExistsWithoutValue || found.valueLength == 0) {
            return Store.NOT_IN_MEMORY;
        }
        if (found.valueLength > buffers.value.capacity()) {
            return read(family, key, buffers, found.valueLength);
        }
        byte[] value = new byte[found.valueLength];
        buffers.value.get(0, value);
        return value;
    }

    private static ByteBuffer withRoom(ByteBuffer buffer, int bytes) {
        return bytes <= buffer.capacity()
                ? buffer.clear()
                : ByteBuffer.allocateDirect(2 * Integer.highestOneBit(bytes));
    }
}
