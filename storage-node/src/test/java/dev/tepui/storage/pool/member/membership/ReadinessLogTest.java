package dev.tepui.storage.pool.member.membership;

import static dev.tepui.storage.pool.member.membership.ReadinessLog.GRACE_MILLIS;
import static dev.tepui.storage.pool.member.membership.ReadinessLog.REPEAT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessLogTest {
    private static final Readiness READY = new Readiness(List.of());
    private static final Readiness WAITS = Readiness.not("group 3 has no leader");

    private final ReadinessLog log = new ReadinessLog();

    @Test
    void shouldLogWhyANodeIsNotReadyOnceThatPersists() {
        assertThat(log.due(WAITS, 1_000)).isEmpty();
        assertThat(log.due(WAITS, 1_000 + GRACE_MILLIS - 1)).isEmpty();

        assertThat(log.due(WAITS, 1_000 + GRACE_MILLIS)).containsExactly("group 3 has no leader");
        assertThat(log.due(WAITS, 1_001 + GRACE_MILLIS)).isEmpty();
        assertThat(log.due(WAITS, 1_000 + GRACE_MILLIS + REPEAT_MILLIS)).isNotEmpty();
    }

    @Test
    void shouldNotLogBriefUnreadiness() {
        for (long now = 0; now < 10 * GRACE_MILLIS; now += GRACE_MILLIS / 2) {
            assertThat(log.due(WAITS, now)).isEmpty();
            assertThat(log.due(READY, now + 1)).isEmpty();
        }
    }
}
