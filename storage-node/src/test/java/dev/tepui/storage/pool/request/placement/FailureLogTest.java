package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.simulation.VirtualTime;
import org.junit.jupiter.api.Test;

class FailureLogTest {
    private static final int GROUPS = 3;
    private static final long MINUTE_MILLIS = 60_000;

    private final VirtualTime time = new VirtualTime();
    private final FailureLog log = new FailureLog(time);

    @Test
    void shouldLogOneFailurePerGroupAndMinute() {
        assertThat(log.tryAcquire(1)).isTrue();
        assertThat(log.tryAcquire(1)).isFalse();

        time.pass(MINUTE_MILLIS - 1);
        assertThat(log.tryAcquire(1)).isFalse();

        time.pass(1);
        assertThat(log.tryAcquire(1)).isTrue();
        assertThat(log.tryAcquire(1)).isFalse();
    }

    @Test
    void shouldLogEveryGroup() {
        assertThat(log.tryAcquire(Replica.CATALOGUE)).isTrue();
        assertThat(log.tryAcquire(0)).isTrue();
        assertThat(log.tryAcquire(GROUPS - 1)).isTrue();
    }
}
