package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.tepui.storage.group.consensus.SyncDelays.Verdict;
import dev.tepui.storage.pool.request.admission.SimulatedMember.Client;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates a leader whose store compacts more slowly than its CPU writes. */
class WriteThrottleTest {
    private static final long PERIOD_MILLIS = 200;

    /** The seconds in which the store works off one cycle. */
    private static final double CYCLE_SECONDS = 40;

    private final SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, 1);
    private final BackgroundBudget budget = member.admission.budget();
    private double cycles;

    /** Returns the share of the CPU that served the client. */
    private double run(Client client, double sustainedShare, int seconds) {
        double sum = 0;
        long periods = 1_000L * seconds / PERIOD_MILLIS;
        for (long period = 0; period < periods; period++) {
            member.measure(0, PERIOD_MILLIS);
            sum += client.share();
            cycles = Math.max(0, cycles + (client.share() / sustainedShare - 1) * PERIOD_MILLIS / 1e3 / CYCLE_SECONDS);
            budget.recordStore(0, Verdict.CALM, cycles);
        }
        return sum / periods;
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.15, 0.5})
    void shouldSettleAtTheRateThatCompactionsSustain(double sustainedShare) {
        Client flood = member.writer(1, 25).closedLoop(20);
        run(flood, sustainedShare, 240);

        for (int sample = 0; sample < 10; sample++) {
            assertThat(run(flood, sustainedShare, 2)).isCloseTo(sustainedShare, withinPercentage(15));
            assertThat(cycles).isBetween(2.0, 4.0);
        }
    }

    @Test
    void shouldNeitherStopAHeavyTableNorDelayALightOne() {
        Client flood = member.writer(1, 1).closedLoop(500);
        Client light = member.writer(2, 1).openLoop(20);
        member.time.pass(60_000);
        budget.recordStore(0, Verdict.CALM, 100);

        member.measure(2_000, 10_000);

        assertThat(flood.share()).isBetween(0.001, 0.01);
        assertThat(light.rejections()).isEmpty();
        assertThat(light.p99Millis()).isLessThan(5);
    }

    @Test
    void shouldSlowJobsThatAddItemsBeforeClients() {
        member.time.pass(60_000);
        budget.recordStore(0, Verdict.CALM, 2);

        assertThat(budget.spend(Work.LOAD, 1_000_000)).isNotDone();
        assertThat(budget.spend(Work.EXPIRY, 1_000_000)).isDone();
        assertThat(budget.clientWriteCpus()).isInfinite();
    }
}
