package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the token bucket arithmetic. */
class TokenBucketTest {
    private static final double PER_SECOND = 10;
    private static final double FULL = 3_000;

    private final TokenBucket budget = TokenBucket.ofCapacity(PER_SECOND, 0);

    @Test
    void shouldStartFull() {
        assertThat(budget.left(PER_SECOND, 0)).isEqualTo(FULL);
        assertThat(budget.left(PER_SECOND, 1_000_000)).isEqualTo(FULL);
    }

    @Test
    void shouldPayDebtsFirst() {
        budget.take(FULL + 128, PER_SECOND, 0);
        assertThat(budget.left(PER_SECOND, 0)).isEqualTo(-128);
        assertThat(budget.left(PER_SECOND, 12_800)).isZero();
        assertThat(budget.left(PER_SECOND, 13_800)).isEqualTo(PER_SECOND);
    }

    @Test
    void shouldPayDebtsWithinTheBurstPeriod() {
        budget.take(FULL * 100, PER_SECOND, 0);
        assertThat(budget.left(PER_SECOND, 0)).isEqualTo(-FULL);
        assertThat(budget.left(PER_SECOND, 300_000)).isZero();
    }

    /** A table that is scaled down after a busy period does not owe what it has paid in the meantime. */
    @Test
    void shouldPayDebtsAtThePreviousRate() {
        budget.take(FULL + 100, PER_SECOND, 0);
        assertThat(budget.left(1, 10_000)).isZero();
        budget.take(400, 1, 10_000);
        assertThat(budget.left(1, 10_000)).isEqualTo(-300);
    }

    @Test
    void shouldNotAccumulateUnitsWhileFull() {
        budget.take(100, PER_SECOND, 60_000);
        assertThat(budget.left(PER_SECOND, 60_000)).isEqualTo(FULL - 100);
    }

    @Test
    void shouldUseTheCurrentRate() {
        assertThat(budget.left(1, 0)).isEqualTo(300);
        assertThat(budget.left(100, 1_000)).isEqualTo(400);
    }

    @Test
    void shouldTolerateASlightlyStaleTime() {
        budget.take(FULL, PER_SECOND, 1_000);
        assertThat(budget.left(PER_SECOND, 900)).isZero();
        assertThat(budget.left(PER_SECOND, 2_000)).isEqualTo(PER_SECOND);
    }

    @Test
    void shouldAdmitItsRateAndNoMore() {
        TokenBucket limiter = TokenBucket.empty(250, 0);
        long now = 0;
        for (int record = 0; record < 10_000; record++) {
            now += limiter.waitMillis(1_000, now);
            limiter.take(3);
        }

        assertThat(now).isBetween(29_990L, 30_000L);
    }

    @Test
    void shouldNotSaveUpUnitsWhileIdle() {
        TokenBucket limiter = TokenBucket.empty(250, 0);
        assertThat(limiter.waitMillis(1_000, 60_000)).isZero();

        limiter.take(1_250);

        assertThat(limiter.waitMillis(1_000, 60_000)).isEqualTo(1_000);
    }
}
