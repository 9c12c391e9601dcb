package dev.tepui.storage.group.consensus.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.raft.DamagedLogTest;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class LogPaddingTest {
    private static final UUID BOOT = new UUID(1, 1);

    @TempDir
    Path directory;

    private long index;

    private void append(LogStore store, int entries, int bytes) {
        store.write(0, index + entries, batch -> {
            for (int i = 0; i < entries; i++) {
                batch.put(store.family(LogStore.Part.ENTRIES), LogStore.entryKey(0, ++index), new byte[bytes]);
            }
        });
    }

    @Test
    void shouldGrowTheFileOnlyInSteps() throws IOException {
        Path log = directory.resolve("log");
        Set<Long> sizes = new HashSet<>();
        try (LogStore store = LogStore.open(log, BOOT, null)) {
            for (int write = 0; write < 500; write++) {
                append(store, 1, 1_000);
                sizes.add(Files.size(DamagedLogTest.newest(log)));
            }
        }

        assertThat(sizes).containsExactlyInAnyOrder(256L << 10, 512L << 10);
    }

    /** RocksDB would discard the second file if the first one ended with padding. */
    @ParameterizedTest
    @CsvSource({"1500, 1", "40, 1000", "1, 60000", "3, 400000"})
    void shouldLoseNothingInACrashDuringAFlush(int entries, int bytes) throws IOException {
        Path log = directory.resolve("log");
        try (LogStore store = LogStore.open(log, BOOT, null)) {
            store.call(db -> {
                db.pauseBackgroundWork();
                return null;
            });
            Path first = DamagedLogTest.newest(log);
            while (DamagedLogTest.newest(log).equals(first)) {
                append(store, 1, 10);
                append(store, entries, bytes);
            }
            append(store, 1, 10);
            DamagedLogTest.copy(log, directory.resolve("crashed"));
            store.call(db -> {
                db.continueBackgroundWork();
                return null;
            });
        }

        try (LogStore store = LogStore.open(directory.resolve("crashed"), BOOT, null)) {
            assertThat(store.lost()).isEmpty();
            assertThat(store.get(LogStore.Part.ENTRIES, LogStore.entryKey(0, index)))
                    .hasSize(10);
        }
    }
}
