package dev.tepui.e2e.bench.report;

import dev.tepui.e2e.bench.run.Size;

/** A row of the comparison with peers, and Tepui's performance target for it. */
public enum Figure {
    WRITES("Writes/s, {connections} connections", Bound.ratioAtLeast(1.25)),
    WRITE_CPU("CPU µs per write, {connections} connections"),
    LONE_WRITES("Writes/s, one connection", Bound.ratioAtLeast(1)),
    LONE_WRITE_CPU("CPU µs per write, one connection"),
    STEADY_RATE("Writes/s at a third of etcd's peak"),
    STEADY_P50("Write p50 in ms at that rate"),
    STEADY_P99("Write p99 in ms at that rate", Bound.atMost(10)),
    FIRST_WINDOW("Write rate in the first {window} s, % of the plateau", Bound.atLeast(70)),
    START_UP("Start to ready, s", Bound.atMost(5)),
    STRONG_READS("Strong reads/s", Bound.ratioAtLeast(2.5)),
    STRONG_READ_CPU("CPU µs per strong read"),
    IDLE_CPU("Idle CPU, % of a core", Bound.atMost(5)),
    IDLE_THREADS("Idle threads", Bound.atMost(180)),
    EMPTY_MIB("Idle MiB per member, before the load", Bound.atMost(150)),
    LOADED_MIB("Idle MiB per member, after the load"),
    RESTART_RATE("Rolling restart: writes/s"),
    RESTART_SECONDS("Rolling restart: duration in s"),
    RESTART_P50("Rolling restart: write p50 in ms"),
    RESTART_P99("Rolling restart: write p99 in ms"),
    RESTART_LONGEST("Rolling restart: slowest write in ms"),
    RESTART_ERRORS("Rolling restart: failed writes"),
    SECURE_READS("Reads/s with encryption at rest and TLS for clients ÷ default", Bound.atLeast(0.75)),
    SECURE_WRITES("Writes/s with encryption at rest and TLS for clients ÷ default"),
    TRANSACTIONS("Transactions of three puts/s"),
    TRANSACTION_CPU("CPU of a transaction of three puts ÷ PutItem", Bound.atMost(3.5));

    /**
     * A performance target.
     *
     * @param ofRatio whether it applies to Tepui's figure divided by etcd's, instead of the figure itself
     * @param minimum whether the limit is a minimum, instead of a maximum
     */
    record Bound(boolean ofRatio, boolean minimum, double limit) {
        static Bound ratioAtLeast(double limit) {
            return new Bound(true, true, limit);
        }

        static Bound atLeast(double limit) {
            return new Bound(false, true, limit);
        }

        static Bound atMost(double limit) {
            return new Bound(false, false, limit);
        }

        boolean isMetBy(double value) {
            return minimum ? value >= limit : value <= limit;
        }

        String text() {
            return (minimum ? "≥ " : "≤ ") + PerformanceTargets.number(limit) + (ofRatio ? " × etcd" : "");
        }
    }

    private final String label;
    private final Bound bound;

    Figure(String label) {
        this(label, null);
    }

    Figure(String label, Bound bound) {
        this.label = label;
        this.bound = bound;
    }

    String label(Size size) {
        return label.replace("{connections}", size.connections().getLast().toString())
                .replace(
                        "{window}",
                        PerformanceTargets.number(size.warmUp().window().toMillis() / 1e3));
    }

    /** Returns the performance target, or null if there is none. */
    Bound bound() {
        return bound;
    }
}
