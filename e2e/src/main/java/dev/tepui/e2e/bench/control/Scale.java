package dev.tepui.e2e.bench.control;

import java.time.Duration;

/**
 * The size of the control-plane benchmark.
 *
 * @param tables the number of Tables in one pool
 * @param tablesPerSecond the rate at which Tables are applied in the paced scenario
 * @param namespaces the number of additional namespaces, each with one pool
 * @param later the number of those pools that are applied only after all others are Ready
 * @param refresh the interval at which the operator reconciles settled resources
 * @param refreshes the number of refresh intervals for which the steady state is observed
 */
record Scale(int tables, int tablesPerSecond, int namespaces, int later, Duration refresh, int refreshes) {
    /** The rate at which the {@code later} pools are applied. */
    static final int LATER_PER_SECOND = 4;

    /** The scale to which the performance targets apply; the refresh interval is the operator's default. */
    static final Scale FULL = new Scale(1_000, 50, 200, 20, Duration.ofSeconds(30), 4);

    /** The scale of the smoke test. */
    static final Scale SMOKE = new Scale(20, 40, 5, 1, Duration.ofMillis(500), 2);

    /** DynamoDB's default quota of tables, in one pool. */
    static final Scale TABLES = new Scale(2_500, 0, 0, 0, Duration.ofSeconds(30), 2);

    /** Smoke test of {@link #TABLES}. */
    static final Scale TABLES_SMOKE = new Scale(20, 0, 0, 0, Duration.ofMillis(500), 2);

    /** Whether the only pool has real members. */
    boolean hasRealMembers() {
        return namespaces == 0;
    }

    /** The scale that an argument of {@code make bench} names. */
    static Scale named(String name) {
        return switch (name) {
            case "control-plane" -> FULL;
            case "control-plane-smoke" -> SMOKE;
            case "control-plane-tables" -> TABLES;
            case "control-plane-tables-smoke" -> TABLES_SMOKE;
            default ->
                throw new IllegalArgumentException(
                        "unknown SIZE " + name + "; use control-plane or control-plane-tables, optionally with -smoke");
        };
    }
}
