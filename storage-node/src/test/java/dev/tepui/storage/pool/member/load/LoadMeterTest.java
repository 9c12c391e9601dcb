package dev.tepui.storage.pool.member.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.simulation.VirtualTime;
import org.junit.jupiter.api.Test;

/** Tests the load meter of a serving member with two CPUs. */
class LoadMeterTest {
    private static final double CLOSE = 0.001;

    private final VirtualTime time = new VirtualTime();
    private double usedSeconds;
    private double readUnits;
    private double writeUnits;
    private long rejected;
    private long keptBytes;
    private final LoadMeter meter = new LoadMeter(
            new LoadMeter.Sources(
                    new CpuUsage(() -> 2, () -> (long) (usedSeconds * 1e9), () -> -1, () -> -1),
                    () -> readUnits,
                    () -> writeUnits,
                    () -> rejected,
                    () -> new Disk(1_000, 750, false, false),
                    () -> new BackgroundBudget.Spent((long) (usedSeconds * 6e5), (long) (usedSeconds * 1e5)),
                    () -> keptBytes),
            time);

    private void serve(int seconds, double cpus, double reads, double writes) {
        for (int second = 0; second < seconds; second++) {
            usedSeconds += cpus;
            readUnits += reads;
            writeUnits += writes;
            time.pass(1_000);
        }
    }

    @Test
    void shouldNotCountKeptTablesAsLoad() {
        keptBytes = 150;
        meter.start();

        serve(61, 0.1, 0, 0);

        assertThat(meter.load().orElseThrow().diskShare()).isCloseTo(0.1, within(1e-9));
    }

    @Test
    void shouldReportTheLastMinute() {
        meter.start();
        serve(55, 1, 500, 100);
        assertThat(meter.load()).as("not yet a minute").isEmpty();
        rejected = 7;
        serve(10, 1, 500, 100);

        MemberLoad load = meter.load().orElseThrow();
        assertThat(load.cpus()).isEqualTo(2);
        assertThat(load.cpuShare()).isCloseTo(0.5, within(0.01));
        assertThat(load.readUnitsPerSecond()).isCloseTo(500, within(10.0));
        assertThat(load.writeUnitsPerSecond()).isCloseTo(100, within(2.0));
        assertThat(load.diskShare()).isCloseTo(0.25, within(CLOSE));
        assertThat(load.rejected()).isEqualTo(7);
        assertThat(load.clientCost()).isCloseTo(0.6, within(0.02));
        assertThat(load.jobCost()).isCloseTo(0.1, within(0.02));
        serve(70, 1, 500, 100);
        assertThat(meter.load().orElseThrow().rejected()).as("a minute later").isZero();
    }

    @Test
    void shouldLearnItsCeiling() {
        meter.start();
        serve(120, 0.2, 500, 100);
        assertThat(meter.load().orElseThrow().writeUnitsCeiling())
                .as("most of a tenth is not for requests")
                .isEmpty();

        serve(1_200, 1, 5_000, 1_000);

        MemberLoad load = meter.load().orElseThrow();
        assertThat(load.writeUnitsCeiling().orElseThrow()).isCloseTo(3_000, within(100.0));
        assertThat(load.readUnitsCeiling().orElseThrow()).isCloseTo(30_000, within(1_000.0));
        serve(3_600, 0.1, 0, 0);
        serve(600, 1.5, 0, 0);
        assertThat(meter.load().orElseThrow().writeUnitsCeiling().orElseThrow())
                .as("after a quiet hour and ten minutes of work that is not for requests")
                .isCloseTo(3_000, within(200.0));
    }

    /** Otherwise a table restore would scale the pool out. */
    @Test
    void shouldNotLowerItsCeilingBecauseOfOtherWork() {
        meter.start();
        serve(600, 2, 0, 0);
        assertThat(meter.load().orElseThrow().writeUnitsCeiling())
                .as("before it has served a request")
                .isEmpty();

        serve(300, 2, 0, 900);
        serve(24 * 3_600, 2, 0, 0);

        assertThat(meter.load().orElseThrow().writeUnitsCeiling().orElseThrow()).isBetween(2 * 430.0, 900.0);
    }
}
