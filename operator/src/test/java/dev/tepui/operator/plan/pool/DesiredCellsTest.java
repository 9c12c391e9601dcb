package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.operator.observe.PoolLoad;
import dev.tepui.operator.observe.PoolLoad.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

/** Simulates a pool over hours, with a reconcile every 30 seconds. Load is given in cells: 1.7 is 85 % of two cells. */
class DesiredCellsTest {
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration KEPT = Duration.ofMinutes(32);
    /** The time that it takes to start pods and move groups. */
    private static final Duration MOVING = Duration.ofMinutes(4);

    private final List<PoolLoad> loads = new ArrayList<>();
    private final List<DesiredCells> changes = new ArrayList<>();
    private PoolAutoscaling bounds = new PoolAutoscaling(1, 8, null, null);
    private Instant now = Instant.parse("2026-11-23T00:00:00Z");
    private Instant movingUntil = now;
    private int cells = 2;
    private double provisioned;
    private double disks;
    private double kept;
    private boolean rejects;
    private boolean silent;
    private Duration overloaded = Duration.ZERO;

    /** @param load the load in cells, as a function of the elapsed minutes */
    private void runFor(int minutes, DoubleUnaryOperator load) {
        Instant begin = now;
        while (now.isBefore(begin.plus(Duration.ofMinutes(minutes)))) {
            now = now.plus(PERIOD);
            poll(load.applyAsDouble(Duration.between(begin, now).toSeconds() / 60.0) / cells);
        }
    }

    private void poll(double busy) {
        overloaded = busy > 1 ? overloaded.plus(PERIOD) : overloaded;
        Shares shares =
                silent ? null : new Shares(busy, busy, provisioned / cells, disks / cells, null, kept / cells, rejects);
        loads.add(new PoolLoad(now, cells, now.isBefore(movingUntil), shares));
        loads.removeIf(load -> load.at().isBefore(now.minus(KEPT)));
        Optional<DesiredCells> wanted = DesiredCells.of(List.copyOf(loads), bounds, false, Integer.MAX_VALUE);
        wanted.ifPresent(change -> {
            assertThat(now).as("nothing in the middle of something").isAfterOrEqualTo(movingUntil);
            changes.add(change);
            cells = change.cells();
            movingUntil = now.plus(MOVING);
        });
    }

    private List<Integer> numbers() {
        return changes.stream().map(DesiredCells::cells).toList();
    }

    @Test
    void shouldScaleOutOnceWhenCpusAreBusyForMinutes() {
        runFor(2, minute -> 1.7);
        assertThat(changes).as("it may pass").isEmpty();

        runFor(18, minute -> 1.7);
        assertThat(changes).containsExactly(new DesiredCells(3, "the busiest zone used 85 % of its CPU"));
    }

    @Test
    void shouldScaleOutWhenAFluctuatingLoadIsAboveTheThresholdOnAverage() {
        cells = 1;
        runFor(10, minute -> 0.05);
        for (double cpu : new double[] {0.78, 0.92, 0.85, 0.74, 0.62, 0.80, 0.88, 0.69, 0.83}) {
            now = now.plus(PERIOD);
            poll(cpu);
        }
        assertThat(changes).containsExactly(new DesiredCells(2, "the busiest zone used 79 % of its CPU"));
    }

    @Test
    void shouldIgnoreABurstThatIsOver() {
        runFor(10, minute -> 1.3);
        runFor(2, minute -> 2);
        runFor(10, minute -> 1.3);
        assertThat(changes).isEmpty();
    }

    @Test
    void shouldIgnoreRecurringSpikes() {
        runFor(60, minute -> minute % 1.5 == 0 ? 1.9 : 0.8);
        assertThat(changes).isEmpty();
    }

    @Test
    void shouldIgnoreNoise() {
        Random random = new Random(17);
        runFor(60, minute -> 2 * (0.6 + 0.18 * (2 * random.nextDouble() - 1)));
        assertThat(changes).isEmpty();
    }

    @Test
    void shouldRemoveOneCellAfterHalfAnHourWithoutLoad() {
        cells = 4;
        runFor(29, minute -> 0.1);
        assertThat(changes).isEmpty();

        runFor(2, minute -> 0.1);
        assertThat(numbers()).containsExactly(3);

        runFor(30, minute -> 0.1);
        assertThat(numbers()).as("groups have moved recently").containsExactly(3);

        runFor(10, minute -> 0.1);
        assertThat(numbers()).containsExactly(3, 2);
    }

    @Test
    void shouldNeitherAddNorRemoveACellForKeptTables() {
        kept = 1.8;
        runFor(120, minute -> 0.1);
        assertThat(changes).isEmpty();

        kept = 0.5;
        runFor(31, minute -> 0.1);
        assertThat(numbers()).as("they fit into one cell").containsExactly(1);
    }

    @Test
    void shouldScaleInDespiteShortPeaksThatFewerCellsCanServe() {
        cells = 3;

        runFor(32, minute -> minute % 10 == 0 ? 1.35 : 0.84);

        assertThat(numbers()).containsExactly(2);
    }

    @Test
    void shouldKeepTheCellsThatShortPeaksNeed() {
        cells = 3;

        runFor(120, minute -> minute % 10 == 0 ? 1.45 : 0.3);

        assertThat(changes).isEmpty();
    }

    @Test
    void shouldKeepTheCellsWhenPeaksLastForMinutes() {
        cells = 3;

        runFor(120, minute -> minute % 20 < 3 ? 1.2 : 0.84);

        assertThat(changes).isEmpty();
    }

    @Test
    void shouldNotScaleInWhenTheLoadBeginsToRise() {
        cells = 3;

        runFor(60, minute -> minute <= 30 ? 0.3 : 1.3);

        assertThat(changes).isEmpty();
    }

    @Test
    void shouldKeepTheCellsThatDisksNeed() {
        cells = 4;
        disks = 1.5;
        runFor(300, minute -> 0.1);
        assertThat(numbers()).as("1.5 would fill three quarters of two").containsExactly(3);
    }

    @Test
    void shouldFollowADayWithFewChanges() {
        cells = 1;
        // From a fifth of a cell at night to more than three at noon.
        runFor(24 * 60, minute -> 1.8 - 1.6 * Math.cos(2 * Math.PI * minute / (24 * 60)));
        assertThat(overloaded).isZero();
        assertThat(numbers()).hasSizeLessThan(10).contains(5);
        assertThat(cells).as("at midnight").isLessThanOrEqualTo(2);
    }

    @Test
    void shouldPauseWhileAMemberIsUnavailableAndThenResume() {
        runFor(2, minute -> 1.7);
        silent = true;
        runFor(40, minute -> 2.5);
        assertThat(changes).isEmpty();

        silent = false;
        runFor(5, minute -> 1.7);
        assertThat(numbers()).containsExactly(3);

        silent = true;
        runFor(3, minute -> 0.1);
        silent = false;
        runFor(29, minute -> 0.1);
        assertThat(numbers()).as("half an hour without anything else").containsExactly(3);
    }

    @Test
    void shouldAtMostDoubleAndWaitUntilTheLoadHasSettled() {
        cells = 1;
        runFor(4, minute -> 5);
        assertThat(numbers()).containsExactly(2);

        runFor(8, minute -> 5);
        assertThat(numbers()).as("five minutes after the groups").containsExactly(2);

        runFor(30, minute -> 5);
        assertThat(numbers()).containsExactly(2, 4, 8);
    }

    @Test
    void shouldScaleOutQuicklyWhenRequestsAreRejected() {
        rejects = true;
        runFor(2, minute -> 1);
        assertThat(changes).isEmpty();

        runFor(1, minute -> 1);
        assertThat(changes).containsExactly(new DesiredCells(3, "overloaded members throttled requests"));
    }

    /** A burst of rejections is reported for a minute, in which the operator takes at least two samples. */
    @Test
    void shouldNotGrowForOneBurst() {
        for (int poll = 0; poll < 12; poll++) {
            now = now.plusSeconds(31);
            rejects = poll == 8 || poll == 9;
            poll(0.5);
        }
        assertThat(changes).isEmpty();
    }

    @Test
    void shouldScaleOutForProvisionedCapacityBeforeItIsUsed() {
        provisioned = 3.5;
        runFor(20, minute -> 0.2);
        assertThat(numbers()).containsExactly(4);
    }

    @Test
    void shouldStayWithinItsBounds() {
        bounds = new PoolAutoscaling(2, 3, null, null);
        runFor(60, minute -> 5);
        assertThat(numbers()).containsExactly(3);

        runFor(120, minute -> 0);
        assertThat(numbers()).containsExactly(3, 2);
    }
}
