package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolAutoscalingSignal;
import dev.tepui.crd.v1alpha1.PoolAutoscalingStatus;
import dev.tepui.operator.observe.PoolLoad;
import dev.tepui.operator.observe.PoolLoad.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

/** Polls a pool of two cells every 30 seconds, starting at midnight, and counts the changes of its status. */
class AutoscalingStatusOfTest {
    private final List<PoolLoad> loads = new ArrayList<>();
    private PoolAutoscaling bounds = new PoolAutoscaling(1, 8, null, null);
    private Instant now = Instant.parse("2026-11-23T00:00:00.123Z");
    private boolean volumesGrow;
    private boolean moving;
    private PoolAutoscalingStatus status;
    private int writes;

    private void runFor(int minutes, DoubleSupplier cpu) {
        for (int i = 0; i < 2 * minutes; i++) {
            poll(new Shares(cpu.getAsDouble(), null, 0.0, 0.1, null, 0, false));
        }
    }

    private void poll(Shares shares) {
        loads.add(new PoolLoad(now, 2, moving, shares));
        loads.removeIf(load -> !load.at().plus(Duration.ofMinutes(32)).isAfter(now));
        PoolAutoscalingStatus next =
                new AutoscalingStatusOf(List.copyOf(loads), bounds, volumesGrow).compute(Optional.empty(), status);
        writes += next.equals(status) ? 0 : 1;
        status = next;
        now = now.plusSeconds(30);
    }

    private PoolAutoscalingSignal signal(String name) {
        return status.signals().stream()
                .filter(signal -> signal.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldShowTheValueTheThresholdsAndTheScaleOutTimer() {
        runFor(10, () -> 0.4);
        assertThat(status.message()).endsWith("have not stayed below their scale-in thresholds: CPU.");

        runFor(2, () -> 0.85);
        assertThat(signal("CPU"))
                .isEqualTo(new PoolAutoscalingSignal(
                        "CPU", 85, null, 70, 25, "2026-11-23T00:10:00Z", "2026-11-23T00:13:00Z", null, null));
        assertThat(status.message()).startsWith("CPU is above").contains("2026-11-23T00:13:00Z");
    }

    @Test
    void shouldShowTheScaleInTimerOfTheLastSignal() {
        runFor(10, () -> 0.4);
        runFor(6, () -> 0.1);

        assertThat(signal("CPU").belowSince()).isEqualTo("2026-11-23T00:10:00Z");
        assertThat(status.message()).startsWith("The pool removes a cell").endsWith("until 2026-11-23T00:40:00Z.");
    }

    @Test
    void shouldSayThatKeptTablesPreventScalingIn() {
        poll(new Shares(0.1, null, 0.0, 0.1, null, 0.5, false));

        assertThat(status.message()).contains("deleted tables need their space", "kubectl tepui purge");
    }

    @Test
    void shouldShowThrottling() {
        runFor(1, () -> 0.4);
        assertThat(signal("Throttling").throttled()).isFalse();

        for (int i = 0; i < 3; i++) {
            poll(new Shares(0.4, null, 0.0, 0.1, null, 0, true));
        }
        assertThat(signal("Throttling").throttled()).isTrue();
        assertThat(signal("Throttling").scaleOutTime()).isEqualTo("2026-11-23T00:03:00Z");
    }

    @Test
    void shouldOmitWhatWasNotMeasured() {
        runFor(2, () -> 0.85);
        assertThat(signal("ConsumedCapacity").currentPercent()).isNull();

        poll(null);
        assertThat(signal("CPU"))
                .isEqualTo(new PoolAutoscalingSignal("CPU", null, null, 70, 25, null, null, null, null));
        assertThat(signal("Throttling").throttled()).isNull();
        assertThat(status.message()).contains("until all members are ready");
    }

    @Test
    void shouldOmitThresholdsThatDoNotApply() {
        bounds = new PoolAutoscaling(2, 8, null, null);
        volumesGrow = true;
        runFor(10, () -> 0.1);

        assertThat(signal("VolumeUsage"))
                .isEqualTo(new PoolAutoscalingSignal("VolumeUsage", 10, null, null, null, null, null, null, null));
        assertThat(status.message()).endsWith("the pool is at minCells.");
    }

    @Test
    void shouldExplainWhyABusyPoolDoesNotScaleOut() {
        bounds = new PoolAutoscaling(1, 2, null, null);
        moving = true;
        runFor(1, () -> 0.9);
        assertThat(status.message()).contains("until the replication groups have moved");

        moving = false;
        runFor(4, () -> 0.9);
        assertThat(status.message()).contains("waits until 2026-11-23T00:05:30Z");

        runFor(2, () -> 0.9);
        assertThat(status.message()).contains("has reached maxCells");
    }

    @Test
    void shouldShowTheRestartedTimerAfterAnOperatorRestart() {
        runFor(2, () -> 0.85);
        loads.clear();
        runFor(2, () -> 0.85);

        assertThat(signal("CPU").scaleOutTime()).isEqualTo("2026-11-23T00:05:00Z");
    }

    @Test
    void shouldNotChangeUnderASteadyLoadWithNoise() {
        assertThat(writesInFourHours(0.1)).isZero();
        assertThat(writesInFourHours(0.45)).isZero();
        assertThat(writesInFourHours(0.85)).isZero();
    }

    @Test
    void shouldRarelyChangeWhileTheLoadHoversAtAThreshold() {
        assertThat(writesInFourHours(0.25)).as("writes in 480 polls").isLessThan(80);
        assertThat(writesInFourHours(0.7)).as("writes in 480 polls").isLessThan(80);
    }

    private int writesInFourHours(double cpu) {
        Random random = new Random(17);
        DoubleSupplier noisy = () -> cpu + 0.05 * (2 * random.nextDouble() - 1);
        runFor(10, noisy);
        writes = 0;
        runFor(240, noisy);
        return writes;
    }
}
