package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadCountsTest {
    @ParameterizedTest
    @CsvSource({
        "1, 120, 32, 4, 1, 1",
        "2, 243, 32, 4, 1, 2",
        "64, 243, 32, 4, 1, 8",
        "2, 4000, 32, 4, 1, 2",
        "8, 2000, 128, 16, 4, 8",
        "64, 16000, 256, 64, 6, 64"
    })
    void shouldGrowOnlyWithBothCpusAndMemory(ArgumentsAccessor row) {
        ThreadCounts counts = new ThreadCounts(row.getInteger(0), row.getLong(1) << 20);

        assertThat(List.of(counts.smallReads(), counts.largeReads(), counts.compactions(), counts.eventLoops()))
                .containsExactly(row.getInteger(2), row.getInteger(3), row.getInteger(4), row.getInteger(5));
    }
}
