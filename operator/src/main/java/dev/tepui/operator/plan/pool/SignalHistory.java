package dev.tepui.operator.plan.pool;

import dev.tepui.operator.observe.PoolLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * The recent values of one autoscaling signal, and how long it has been beyond its thresholds. Both timers restart when
 * the load is unknown or replication groups move.
 *
 * @param loads the pool's load samples, oldest first; not empty
 */
public record SignalHistory(LoadSignal signal, List<PoolLoad> loads) {
    /** Prevents a rounding error from adding a cell when the capacity is exactly sufficient. */
    private static final double ROUNDING = 1e-6;

    /**
     * The start of the scale-out timer; empty if it is not running. It starts with a sample above the threshold. A
     * later sample below the threshold stops it only if the average is no longer above the threshold either, because a
     * fluctuating load would otherwise never add a cell. Throttling must be uninterrupted.
     */
    public Optional<Instant> aboveSince() {
        double high = signal.scaleOutThreshold();
        return timerStart(value -> value > high, value -> signal != LoadSignal.THROTTLING);
    }

    /**
     * The start of the scale-in timer; empty if it is not running. It starts with a sample below the threshold. A later
     * sample stops it if the average is no longer below the threshold, or if a smaller pool would exceed its scale-out
     * threshold. The members' own periodic work, such as a flush, would otherwise keep a cell for ever. Kept tables
     * count, because a smaller pool would evict them.
     */
    public Optional<Instant> belowSince() {
        int cells = loads.getLast().cells();
        double low = signal.scaleInThreshold(cells);
        double tolerated = signal.scaleOutThreshold() * (cells - 1) / cells;
        return new SignalHistory(
                        signal, loads.stream().map(PoolLoad::withKeptTables).toList())
                .timerStart(value -> value < low, value -> value <= tolerated);
    }

    /** Whether the latest value would be below the scale-in threshold without kept tables, and is not with them. */
    public boolean isHeldByKeptTables() {
        PoolLoad latest = loads.getLast();
        double low = signal.scaleInThreshold(latest.cells());
        return valueIn(latest) < low && valueIn(latest.withKeptTables()) >= low;
    }

    /** A timer runs while the samples are beyond a threshold, or are tolerated and their average is beyond it. */
    private Optional<Instant> timerStart(DoublePredicate isBeyond, DoublePredicate isTolerated) {
        int start = -1;
        for (int i = 0; i < loads.size(); i++) {
            PoolLoad load = loads.get(i);
            if (!isComparable(load)) {
                start = -1;
            } else if (isBeyond.test(valueIn(load))) {
                start = start < 0 ? i : start;
            } else if (start >= 0 && !(isTolerated.test(valueIn(load)) && isBeyond.test(average(start, i)))) {
                start = -1;
            }
        }
        return start < 0 ? Optional.empty() : Optional.of(loads.get(start).at());
    }

    /**
     * The average over {@link LoadSignal#scaleOutAfter()}, or since the given time if that is shorter. Empty if the
     * latest sample has no measurement.
     */
    public Optional<Double> averageSince(Instant since) {
        int last = loads.size() - 1;
        long measured = loads.reversed().stream()
                .takeWhile(
                        load -> signal.valueIn(load).isPresent() && !load.at().isBefore(since))
                .count();
        return measured == 0 ? Optional.empty() : Optional.of(average(last + 1 - (int) measured, last));
    }

    /** Whether a timer that started at the given time has run for the duration at the latest sample. */
    public boolean hasLasted(Instant since, Duration duration) {
        return !since.plus(duration).isAfter(loads.getLast().at());
    }

    /** Whether all samples of the last period are known, and none is above the threshold. */
    boolean wasNeverAboveFor(Duration period) {
        return timerStart(value -> value <= signal.scaleOutThreshold(), value -> false)
                .filter(since -> hasLasted(since, period))
                .isPresent();
    }

    /** Whether the scale-out timer has expired. */
    boolean isScaleOutDue() {
        return aboveSince()
                .filter(since -> hasLasted(since, signal.scaleOutAfter()))
                .isPresent();
    }

    /** Whether the scale-in timer has expired. A high latest sample may be the beginning of a rise. */
    boolean isScaleInDue() {
        PoolLoad latest = loads.getLast().withKeptTables();
        return valueIn(latest) < signal.scaleInThreshold(latest.cells())
                && belowSince()
                        .filter(since -> hasLasted(since, LoadSignal.SCALE_IN_AFTER))
                        .isPresent();
    }

    /** The cells that this signal requires. The latest value caps the average, so that a past burst adds no cell. */
    DesiredCells demand() {
        PoolLoad latest = loads.getLast();
        double used = Math.min(
                valueIn(latest), aboveSince().flatMap(this::averageSince).orElse(0.0));
        int cells = signal == LoadSignal.THROTTLING
                ? latest.cells() + (used > 0 ? 1 : 0)
                : (int) Math.ceil(latest.cells() * used / signal.scaleOutThreshold() - ROUNDING);
        return new DesiredCells(cells, signal.reason(used));
    }

    private boolean isComparable(PoolLoad load) {
        return load.shares() != null
                && !load.moving()
                && load.cells() == loads.getLast().cells();
    }

    /** A signal that members cannot measure yet neither causes scaling out nor prevents scaling in. */
    private double valueIn(PoolLoad load) {
        return signal.valueIn(load).orElse(0.0);
    }

    /**
     * Averages the samples between two indexes, but over {@link LoadSignal#scaleOutAfter()} at most. Weighted by time,
     * because watch events cause additional samples.
     */
    private double average(int first, int last) {
        Instant oldest = loads.get(last).at().minus(signal.scaleOutAfter());
        double area = 0;
        long millis = 0;
        for (int i = last; i > first && loads.get(i).at().isAfter(oldest); i--) {
            long interval =
                    Duration.between(loads.get(i - 1).at(), loads.get(i).at()).toMillis();
            area += interval * (valueIn(loads.get(i - 1)) + valueIn(loads.get(i))) / 2;
            millis += interval;
        }
        return millis == 0 ? valueIn(loads.get(last)) : area / millis;
    }
}
