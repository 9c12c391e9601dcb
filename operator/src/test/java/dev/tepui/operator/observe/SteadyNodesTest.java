package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SteadyNodesTest {
    private Instant now = Instant.EPOCH;
    private int lists;

    private List<Node> list() {
        lists++;
        return List.of();
    }

    @Test
    void shouldListTheNodesOncePerPeriodForAllPools() {
        SteadyNodes nodes = new SteadyNodes(() -> now);

        IntStream.range(0, 100)
                .forEach(pool -> assertThat(nodes.from(this::list)).isPresent());
        assertThat(lists).isEqualTo(1);

        now = now.plusSeconds(30);
        assertThat(nodes.from(this::list)).isPresent();
        assertThat(lists).isEqualTo(2);
    }
}
