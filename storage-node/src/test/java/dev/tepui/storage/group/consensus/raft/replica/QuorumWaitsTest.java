package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumWaitsTest {
    private final QuorumWaits waits = new QuorumWaits();

    @Test
    void shouldExcludeTheOwnDiskAndEarlierBatches() {
        waits.recordAppend(1, 10);
        waits.recordAppend(2, 20);
        waits.beginBatch(50);
        assertThat(waits.nanosOf(1)).isEqualTo(40);
        waits.recordAppend(3, 500);
        waits.endBatch(1, 1_050);

        waits.beginBatch(1_055);

        assertThat(List.of(waits.nanosOf(2), waits.nanosOf(3), waits.nanosOf(4)))
                .containsExactly(35L, 5L, 0L);
    }

    @Test
    void shouldForgetTruncatedEntries() {
        waits.recordAppend(9, 10);
        waits.recordAppend(5, 100);
        waits.beginBatch(101);

        assertThat(waits.nanosOf(5)).isEqualTo(1);
    }
}
