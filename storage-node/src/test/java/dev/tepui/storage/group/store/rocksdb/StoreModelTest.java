package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.node.MemoryBudget;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;
import org.rocksdb.WriteOptions;

/**
 * Counts the disk work of large stores on scaled models with the shipped options. Keys are uniform and as long as a
 * UUID, values do not compress, and there is no page cache. docs/sizing.md quotes the printed figures.
 */
@Slow
@IntegrationTest
class StoreModelTest {
    private static final int KEY_BYTES = 44;
    private static final int MEMTABLE_ENTRY_BYTES = KEY_BYTES + 26;
    private static final long GIBIBYTE = 1L << 30;

    @TempDir
    Path directory;

    static {
        RocksDB.loadLibrary();
    }

    private final NativeHandles handles = new NativeHandles();
    private final Statistics counters = handles.own(new Statistics());
    private final SplittableRandom random = new SplittableRandom(1);
    private int files;

    @AfterEach
    void close() {
        handles.close();
    }

    /** The model has a thousandth of the data and of the cache, in files of the usual size. */
    @ParameterizedTest
    @CsvSource({"100, 1, 1.2", "300, 2, 1.2", "1000, 1, 3.8", "1000, 4, 1.1"})
    void shouldReadOneBlockForAnItemWhileIndexesFit(int gigabytes, int podGibibytes, double readsMax)
            throws RocksDBException {
        StoreLimits pod = limitsOf(podGibibytes);
        long items = gigabytes * 1_000_000L * (StoreLimits.LEVEL_RATIO - 1) / StoreLimits.LEVEL_RATIO / 1_024;
        // One shard, because the model's few blocks would spread unevenly, and differently in each run.
        Cache cache = handles.own(new LRUCache(
                (pod.cacheBytes() - pod.writeBufferBytes()) / 1_000, 0, false, RocksTuning.HIGH_PRIORITY_SHARE));
        Options options = optionsOf(
                pod,
                RocksTuning.family(pod, cache, handles)
                        .setDisableAutoCompactions(true)
                        .setMaxBytesForLevelBase(pod.baseLevelBytes() / 1_000));
        RocksDB database =
                handles.own(RocksDB.open(options, directory.resolve("store").toString()));
        for (long step = 1; items / step * 1_024 > pod.memtableBytes() / 1_000; step *= StoreLimits.LEVEL_RATIO) {
            ingest(database, options, items, step, 1_024);
        }

        readAll(database, items, 20_000);
        double reads = readAll(database, items, 10_000);

        System.out.printf("%d GB on %d GiB: %.2f reads for each item%n", gigabytes, podGibibytes, reads);
        assertThat(reads).isLessThan(readsMax);
    }

    private double readAll(RocksDB database, long items, int count) throws RocksDBException {
        long before = counters.getTickerCount(TickerType.BLOCK_CACHE_MISS);
        for (int i = 0; i < count; i++) {
            assertThat(database.get(key(random.nextLong(items)))).isNotNull();
        }
        return (counters.getTickerCount(TickerType.BLOCK_CACHE_MISS) - before) / (double) count;
    }

    /** Every size of the model is a 512th of that of 100 GB, so it has as many levels and files. */
    @ParameterizedTest
    @CsvSource({"1, 1024, 16", "2, 1024, 12", "2, 8192, 12"})
    void shouldBoundTheBytesThatAnUpdateWrites(int podGibibytes, int itemBytes, double factorMax)
            throws RocksDBException {
        int scale = 512;
        StoreLimits pod = limitsOf(podGibibytes);
        long items = 100_000_000_000L / scale / itemBytes;
        ColumnFamilyOptions family = RocksTuning.family(pod, RocksTuning.cache(pod, handles), handles);
        family.setTargetFileSizeBase(family.targetFileSizeBase() / scale)
                .setMaxBytesForLevelBase(family.maxBytesForLevelBase() / scale)
                .setMaxCompactionBytes(family.maxCompactionBytes() / scale)
                // The model flushes earlier. RocksDB also compares the size of level 0 with this.
                .setWriteBufferSize(3 * pod.memtableBytes() / 2 / scale)
                .setArenaBlockSize(4_096);
        Options options = optionsOf(pod, family).setAllowFAllocate(false);
        RocksDB database =
                handles.own(RocksDB.open(options, directory.resolve("store").toString()));
        ingest(database, options, items, 1, itemBytes);
        long perFlush = pod.memtableBytes() / scale / (itemBytes + MEMTABLE_ENTRY_BYTES);

        update(database, items, itemBytes, perFlush);
        double factor = update(database, items, itemBytes, perFlush);

        System.out.printf(
                "Items of %d bytes on %d GiB: %.1f bytes written for each%n", itemBytes, podGibibytes, factor);
        assertThat(factor).isLessThan(factorMax);
    }

    /** Updates a third of the items while compactions keep up, and returns the bytes written for each of theirs. */
    private double update(RocksDB database, long items, int itemBytes, long perFlush) throws RocksDBException {
        WriteOptions unlogged = handles.own(new WriteOptions()).setDisableWAL(true);
        FlushOptions flush = handles.own(new FlushOptions()).setWaitForFlush(true);
        long before = writtenBytes();
        for (long update = 1; update <= items / 3; update++) {
            database.put(unlogged, key(random.nextLong(items)), value(itemBytes));
            if (update % perFlush == 0) {
                database.flush(flush);
                await().pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> database.getLongProperty("rocksdb.compaction-pending") == 0
                                && database.getLongProperty("rocksdb.num-running-compactions") == 0);
            }
        }
        return (writtenBytes() - before) / (items / 3.0 * itemBytes);
    }

    private long writtenBytes() {
        return counters.getTickerCount(TickerType.FLUSH_WRITE_BYTES)
                + counters.getTickerCount(TickerType.COMPACT_WRITE_BYTES);
    }

    private static StoreLimits limitsOf(int podGibibytes) {
        long total = podGibibytes * GIBIBYTE;
        MemoryBudget memory = MemoryBudget.of(total, total / 4, RaftConsensus.LOG_MEMORY_BYTES, 5);
        return new StoreLimits(memory.storeCacheBytes(), memory.writeBufferBytes(), 0);
    }

    private Options optionsOf(StoreLimits pod, ColumnFamilyOptions family) throws RocksDBException {
        DBOptions database =
                RocksTuning.database(pod, RocksTuning.cache(pod, handles), RocksTuning.limiter(handles), handles);
        return handles.own(new Options(database.setStatistics(counters), family));
    }

    /** Adds a level with every {@code step}-th item above the existing ones. */
    private void ingest(RocksDB database, Options options, long items, long step, int itemBytes)
            throws RocksDBException {
        long perFile = step * (options.targetFileSizeBase() / (itemBytes + KEY_BYTES));
        List<String> names = new ArrayList<>();
        for (long first = 0; first < items; first += perFile) {
            names.add(directory.resolve("ingested-" + files++).toString());
            try (EnvOptions writes = new EnvOptions();
                    SstFileWriter file = new SstFileWriter(writes, options)) {
                file.open(names.getLast());
                for (long item = first; item < Math.min(items, first + perFile); item += step) {
                    file.put(key(item), value(itemBytes));
                }
                file.finish();
            }
        }
        database.ingestExternalFile(
                names, handles.own(new IngestExternalFileOptions()).setMoveFiles(true));
    }

    /** Neighbours share their first bytes, as the keys of one table and hash do. */
    private static byte[] key(long item) {
        byte[] key = new byte[KEY_BYTES];
        new SplittableRandom(item).nextBytes(key);
        return ByteBuffer.wrap(key).putLong(item << 8).array();
    }

    private byte[] value(int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return value;
    }
}
