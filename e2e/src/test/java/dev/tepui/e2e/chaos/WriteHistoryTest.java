package dev.tepui.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WriteHistoryTest {
    private final WriteHistory history = new WriteHistory(2);

    @Test
    void shouldRuleOutOverwrittenStates() {
        history.acknowledge(history.begin(List.of(0), false));
        WriteHistory.Write last = history.begin(List.of(0), false);
        history.acknowledge(last);

        assertThat(history.possibleStates(0)).containsExactly(last.id());
        assertThat(history.possibleStates(1)).containsExactly(WriteHistory.ABSENT);
    }

    @Test
    void shouldAllowConcurrentAndUnacknowledgedWrites() {
        history.begin(List.of(0), true);
        WriteHistory.Write first = history.begin(List.of(0), false);
        WriteHistory.Write second = history.begin(List.of(0), false);
        history.acknowledge(first);
        history.acknowledge(second);

        assertThat(history.possibleStates(0)).containsExactlyInAnyOrder(WriteHistory.ABSENT, first.id(), second.id());
    }
}
