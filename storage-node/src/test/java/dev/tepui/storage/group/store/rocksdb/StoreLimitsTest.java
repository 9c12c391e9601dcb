package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreLimitsTest {
    @ParameterizedTest
    @CsvSource({"67, 16, 4", "67, 200, 4", "67, 1024, 6", "256, 1024, 4", "256, 2048, 6", "256, 81920, 6"})
    void shouldFitACompactionOfLevel0IntoTheReserve(long writeBufferMib, long reserveMib, int level0Files) {
        StoreLimits limits = new StoreLimits(1L << 30, writeBufferMib << 20, 0, reserveMib << 20, 1);

        assertThat(limits.level0Files()).isEqualTo(level0Files);
        assertThat(level0Files * limits.memtableBytes() + limits.baseLevelBytes())
                .isLessThanOrEqualTo(limits.reserveBytes() / 4 * 3);
    }
}
