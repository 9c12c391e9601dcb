package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.operator.observe.PoolLoad;
import dev.tepui.operator.observe.PoolLoad.Shares;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An input of pool autoscaling, with its thresholds. Values are utilizations, where 1 is full. The scale-out thresholds
 * are far above the scale-in thresholds, which prevents flapping.
 */
public enum LoadSignal {
    CPU("CPU", Shares::processors, 0.7, 0.5, "the busiest zone used %d %% of its CPU"),
    CONSUMED_CAPACITY(
            "ConsumedCapacity", Shares::units, 0.7, 0.5, "clients used %d %% of the members' throughput capacity"),
    PROVISIONED_CAPACITY(
            "ProvisionedCapacity",
            Shares::provisioned,
            1,
            0.8,
            "tables have provisioned %d %% of the members' throughput capacity"),
    VOLUME_USAGE("VolumeUsage", Shares::disks, 0.8, 0.6, "the fullest volumes were %d %% full"),
    /** Takes the place of the volume usage in a self-managed pool. It has no delay, because writes may soon fail. */
    DATA_SIZE("DataSize", Shares::data, 1, 0.8, "the data took %d %% of what the cells should hold"),
    /** The value is 1 while overloaded members reject requests, and otherwise 0. */
    THROTTLING("Throttling", shares -> shares.refusals() ? 1.0 : 0.0, 0, 1, "overloaded members throttled requests");

    /** How long all signals must stay below their scale-in thresholds. */
    public static final Duration SCALE_IN_AFTER = Duration.ofMinutes(30);

    private static final Duration SCALE_OUT_AFTER = Duration.ofMinutes(3);

    /** Members report the rejections of the last minute, so one burst appears in every sample for a minute. */
    private static final Duration URGENT_SCALE_OUT_AFTER = Duration.ofMinutes(2);

    private static final double PERCENT = 100;

    private final String statusName;
    private final Function<Shares, Double> value;
    private final double high;
    private final double low;
    private final String reason;

    /**
     * @param high the utilization above which more cells are needed
     * @param low a cell can be removed if the utilization without it would be below this
     * @param reason a format string for the percentage
     */
    LoadSignal(String statusName, Function<Shares, Double> value, double high, double low, String reason) {
        this.statusName = statusName;
        this.value = value;
        this.high = high;
        this.low = low;
        this.reason = reason;
    }

    /** The signals that a pool follows. */
    public static List<LoadSignal> of(PoolAutoscaling settings) {
        LoadSignal unused = Boolean.TRUE.equals(settings.selfManaged()) ? VOLUME_USAGE : DATA_SIZE;
        return Arrays.stream(values()).filter(signal -> signal != unused).toList();
    }

    /** The name in {@code status.autoscaling.signals}. */
    public String statusName() {
        return statusName;
    }

    /** How long the signal must exceed its threshold before the pool scales out. */
    public Duration scaleOutAfter() {
        return switch (this) {
            case DATA_SIZE -> Duration.ZERO;
            case THROTTLING -> URGENT_SCALE_OUT_AFTER;
            default -> SCALE_OUT_AFTER;
        };
    }

    /** The utilization above which more cells are needed. */
    public double scaleOutThreshold() {
        return high;
    }

    /** The utilization of the current cells below which one of them is unnecessary; 0 for a single cell. */
    public double scaleInThreshold(int cells) {
        return low * (cells - 1) / cells;
    }

    /** Rounds a utilization to a percentage. */
    public static int percent(double utilization) {
        return (int) Math.round(utilization * PERCENT);
    }

    /** Empty if the sample has no measurement of this signal. */
    Optional<Double> valueIn(PoolLoad load) {
        return Optional.ofNullable(load.shares()).map(value);
    }

    String reason(double utilization) {
        return reason.formatted(percent(utilization));
    }
}
