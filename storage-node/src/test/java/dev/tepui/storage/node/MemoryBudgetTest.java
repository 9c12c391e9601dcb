package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBudgetTest {
    @ParameterizedTest
    @CsvSource({"0, 5, 1", "150, 5, 1", "200, 5, 2", "1600, 5, 4", "2000, 5, 5", "200, 25, 2", "600, 25, 3"})
    void shouldNameTheMemoryAtWhichIndexesFit(long indexMegabytes, int vectorPercent, long gibibytes) {
        MemoryBudget pod = MemoryBudget.of(1L << 30, 1L << 28, RaftConsensus.LOG_MEMORY_BYTES, vectorPercent);

        assertThat(pod.totalForIndexes(indexMegabytes * 1_000_000)).isEqualTo(gibibytes << 30);
    }
}
