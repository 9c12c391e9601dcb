package dev.tepui.operator.apply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EventRecorderTest {
    @Test
    void shouldDeriveAValidPrefixFromEveryResourceName() {
        assertThat(EventRecorder.namePrefix("orders")).isEqualTo("orders-");
        assertThat(EventRecorder.namePrefix("a".repeat(253))).isEqualTo("a".repeat(57) + "-");
        assertThat(EventRecorder.namePrefix("a".repeat(56) + ".b")).isEqualTo("a".repeat(56) + "-");
    }
}
