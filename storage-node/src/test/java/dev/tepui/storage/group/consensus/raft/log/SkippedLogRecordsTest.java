package dev.tepui.storage.group.consensus.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.group.consensus.raft.DamagedLogTest;
import dev.tepui.storage.group.store.DamagedFiles;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages record headers in a write-ahead log whose records never span two blocks. RocksDB then meets no orphaned
 * fragment after the damage, and reaches the last sequence number without an error.
 */
@Independent
@IntegrationTest
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SkippedLogRecordsTest {
    private static final UUID BOOT = new UUID(1, 1);
    private static final int RECORD_BYTES = 8192;
    private static final int HEADER_BYTES = 7;

    /** The record header, the batch header, and the tag, key and lengths of one entry. */
    private static final int OVERHEAD_BYTES = HEADER_BYTES + 12 + 16;

    /** Three blocks. Each write belongs to the group with its number. */
    private static final int WRITES = 12;

    private Path crashed;
    private Path file;

    @BeforeEach
    void writeAndCrash(@TempDir Path directory) throws IOException {
        crashed = directory.resolve("crashed/log");
        byte[] value = new byte[RECORD_BYTES - OVERHEAD_BYTES];
        Arrays.fill(value, (byte) 1);
        try (LogStore store = LogStore.open(directory.resolve("log"), BOOT, null)) {
            for (int group = 0; group < WRITES; group++) {
                byte[] key = LogStore.entryKey(group, 1);
                store.write(group, 1, batch -> batch.put(key, value));
            }
            DamagedLogTest.copy(directory.resolve("log"), crashed);
        }
        file = DamagedLogTest.newest(crashed);
        assertThat(DamagedFiles.endOfData(file)).isEqualTo(WRITES * RECORD_BYTES);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 7, 10})
    void shouldReportTheGroupsFromAZeroedHeaderOn(int write) throws IOException {
        DamagedFiles.overwrite(file, (long) write * RECORD_BYTES, new byte[HEADER_BYTES]);

        assertLostFrom(write);
    }

    /** One flipped bit turns a record into one of a recycled file, which RocksDB would read in an endless loop. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void shouldHaveOrReportEveryGroupAfterAFlippedRecordType(int write) throws IOException {
        DamagedFiles.overwrite(file, (long) write * RECORD_BYTES + HEADER_BYTES - 1, new byte[] {5});

        try (LogStore store = LogStore.open(crashed, BOOT, null)) {
            for (int group = 0; group < WRITES; group++) {
                assertThat(store.hasEntries(group)).isNotEqualTo(store.lost().contains(group));
            }
        }
    }

    @Test
    void shouldLoseNothingAtThePadding() {
        assertLostFrom(WRITES);
    }

    private void assertLostFrom(int write) {
        try (LogStore store = LogStore.open(crashed, BOOT, null)) {
            for (int group = 0; group < WRITES; group++) {
                assertThat(store.lost().contains(group))
                        .as("group %d is reported as lost", group)
                        .isEqualTo(group >= write);
                assertThat(store.hasEntries(group)).isEqualTo(group < write);
            }
        }
    }
}
