package dev.tepui.storage.background.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadWindowTest {
    private final LoadWindow window = new LoadWindow();

    /** Sends one full window through a link of that speed, and returns how long it queued there. */
    private long roundTripMillis(long bytesPerSecond) throws InterruptedException {
        int batch = window.batchBytes();
        window.acquire(batch);
        window.acquire(batch);
        long millis = 2 * batch * 1_000L / bytesPerSecond;
        window.release(batch, millis);
        window.release(batch, millis);
        return millis;
    }

    @ParameterizedTest
    @ValueSource(longs = {100_000, 500_000, 2_000_000, 10_000_000})
    void shouldKeepTheQueueWellBelowTheElectionTimeout(long bytesPerSecond) throws InterruptedException {
        for (int round = 0; round < 100; round++) {
            assertThat(roundTripMillis(bytesPerSecond)).isLessThan(2 * LoadWindow.TARGET_LATENCY_MILLIS);
        }
    }

    @Test
    void shouldOpenFullyOnAFastPoolAndCloseWhenItSlowsDown() throws InterruptedException {
        for (int round = 0; round < 12; round++) {
            roundTripMillis(100_000_000);
        }
        assertThat(window.batchBytes()).isEqualTo(LoadWindow.MAX_BYTES / 2);

        for (int round = 0; round < 8; round++) {
            roundTripMillis(100_000);
        }
        assertThat(window.batchBytes()).isEqualTo(LoadWindow.MIN_BYTES / 2);
    }

    @Test
    void shouldAdmitAnItemLargerThanTheWindowAndNothingBehindIt() throws InterruptedException {
        window.acquire(400_000);

        // An interrupted thread fails exactly when it would have to wait.
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> window.acquire(1)).isInstanceOf(InterruptedException.class);

        window.release(400_000, 1);
        window.acquire(1);
    }
}
