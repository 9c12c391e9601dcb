package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits the flushes of a real store. */
@IntegrationTest
class RocksCompactionsTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir
    private Path directory;

    private static void write(RocksStore store, int mebibytes) {
        Random random = new Random(1);
        for (int i = 0; i < mebibytes; i++) {
            byte[] value = new byte[MEBIBYTE];
            random.nextBytes(value);
            WriteBatch batch = new WriteBatch();
            batch.put(Family.ITEMS, new byte[] {1, (byte) i}, value);
            store.write(batch);
        }
    }

    @Test
    void shouldNotStopWritesForAFlushThatIsRequestedDuringAnother() {
        try (RocksStore store = RocksStore.open(directory, new StoreLimits(32L * MEBIBYTE, 16L * MEBIBYTE, 0))) {
            Compactions compactions = store.compactions();
            compactions.limit(1_000);
            write(store, 10);

            CompletableFuture<Void> flushed = CompletableFuture.runAsync(store::flush);
            await().until(() -> compactions.backlog().flushUrgency() == 1);

            assertThat(store.writeStalls().stopped()).isFalse();
            compactions.limit(Compactions.UNLIMITED);
            flushed.join();
        }
    }

    @Test
    void shouldReportAFlushThatFallsBehindAndFinishItWithoutTheLimit() {
        try (RocksStore store = RocksStore.open(directory, new StoreLimits(32L * MEBIBYTE, 16L * MEBIBYTE, 0))) {
            Compactions compactions = store.compactions();
            assertThat(compactions.backlog()).isEqualTo(Compactions.Backlog.NONE);
            compactions.limit(1_000);

            write(store, 13);
            assertThat(compactions.backlog()).isEqualTo(new Compactions.Backlog(true, 1, 0));

            compactions.limit(Compactions.UNLIMITED);
            await().until(() -> !compactions.backlog().isFlushing());
            assertThat(compactions.transferredBytes()).isGreaterThan(4L * MEBIBYTE);
        }
    }
}
