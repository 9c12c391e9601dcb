package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.WriteStalls;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@IntegrationTest
class WriteStallsTest {
    @Test
    void shouldCountTheTimeThatWritesWaitForFlushes(@TempDir Path directory) {
        try (RocksStore store = RocksStore.open(directory, RocksStoreTest.SMALL)) {
            assertThat(store.writeStalls()).isEqualTo(new WriteStalls(0, false, 0));

            // Each value fills a memtable, so the writes outpace the flushes.
            byte[] value = new byte[2 << 20];
            new Random(1).nextBytes(value);
            for (int i = 0; i < 200 && store.writeStalls().stalledMicros() == 0; i++) {
                WriteBatch batch = new WriteBatch();
                batch.put(Family.ITEMS, new byte[] {(byte) i}, value);
                store.write(batch);
            }

            assertThat(store.writeStalls().stalledMicros()).isPositive();
        }
    }
}
