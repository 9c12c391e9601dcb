package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.client.exemplars.ExemplarConfig;
import org.junit.jupiter.api.Test;

class ExemplarsTest {
    /** The Prometheus client enables them if it finds a tracer, and they cost CPU in every request. */
    @Test
    void shouldSampleNoExemplars() {
        assertThat(ExemplarConfig.getCounterExemplarSampler()).isNull();
        assertThat(ExemplarConfig.getHistogramExemplarSampler()).isNull();
    }
}
