package dev.tepui.e2e.bench.control;

import dev.tepui.e2e.process.Metrics;
import java.time.Duration;

/**
 * The operator's activity, according to its own metrics.
 *
 * @param reads the read calls to the Kubernetes API; a watch counts once
 * @param writes the write calls to the Kubernetes API
 * @param tables the reconciliations of Tables
 * @param pools the reconciliations of StoragePools
 * @param memberCalls the calls to the admin API of individual members
 * @param cpu the CPU time
 */
record OperatorCounters(long reads, long writes, long tables, long pools, long memberCalls, Duration cpu) {
    private static final String API_CALLS = "tepui_operator_api_calls_total";
    private static final String EXECUTIONS = "operator_sdk_controllers_execution_";

    static final OperatorCounters NONE = new OperatorCounters(0, 0, 0, 0, 0, Duration.ZERO);

    static OperatorCounters of(Metrics metrics, Duration cpu) {
        long reads = (long) metrics.sum(API_CALLS, "method=\"GET\"");
        return new OperatorCounters(
                reads,
                (long) metrics.sum(API_CALLS) - reads,
                reconciliations(metrics, "controller=\"table\""),
                reconciliations(metrics, "controller=\"storagepool\""),
                (long) metrics.sum("tepui_operator_node_calls_seconds_count"),
                cpu);
    }

    /** Includes cleanups of deleted resources. */
    private static long reconciliations(Metrics metrics, String controller) {
        return (long) (metrics.sum(EXECUTIONS + "reconcile_seconds_count", controller)
                + metrics.sum(EXECUTIONS + "cleanup_seconds_count", controller));
    }

    /** Returns the difference from an earlier reading. */
    OperatorCounters since(OperatorCounters before) {
        return new OperatorCounters(
                reads - before.reads,
                writes - before.writes,
                tables - before.tables,
                pools - before.pools,
                memberCalls - before.memberCalls,
                cpu.minus(before.cpu));
    }

    /** Returns the reconciliations of both kinds. */
    long reconciliations() {
        return tables + pools;
    }
}
