package dev.tepui.storage.node.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowRequestSamplerTest {
    private final SlowRequestSampler sampler = new SlowRequestSampler();

    @Test
    void shouldLogOtherTablesAndOutliersDuringAFlood() {
        assertThat(IntStream.range(0, 500)
                        .filter(millis -> sampler.select("flood", 100, millis).isPresent()))
                .hasSize(1);

        assertThat(sampler.select("quiet", 100, 600)).hasValue(499);
        assertThat(sampler.select("flood", 200, 700)).hasValue(0);
        assertThat(sampler.select("flood", 100, 1_000)).hasValue(0);
    }

    @Test
    void shouldLimitTheRecordsOfManyTables() {
        assertThat(IntStream.range(0, 2_500)
                        .filter(table -> sampler.select("t" + table, 100, 0).isPresent()))
                .hasSize(20);
    }
}
