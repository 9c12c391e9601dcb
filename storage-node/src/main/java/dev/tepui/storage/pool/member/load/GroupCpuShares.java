package dev.tepui.storage.pool.member.load;

import dev.tepui.storage.group.consensus.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;

/**
 * Estimates each group's share of this member's CPU. The CPU time of the process is apportioned by the time that each
 * group spent applying its log and serving reads. Not thread-safe.
 */
final class GroupCpuShares {
    /**
     * The maximum ratio of a group's total CPU time, including its log and network work, to its directly measured time;
     * a high estimate. Any excess is attributed to requests that only enter the pool here.
     */
    private static final double OVERHEAD_FACTOR_MAX = 10;

    private static final double MILLI_NANOS = 1e6;

    /**
     * The data sources.
     *
     * @param replicas this node's replicas
     * @param readingNanos the total time that a group's local replica has spent serving reads
     */
    record Sources(CpuUsage cpus, Supplier<List<Replica>> replicas, IntToLongFunction readingNanos) {}

    private final Sources sources;
    private Map<Integer, Long> before = Map.of();
    private long usedBefore;
    private long polledAtMillis;

    GroupCpuShares(Sources sources) {
        this.sources = sources;
    }

    /**
     * Returns each group's CPU share since the last call, from 0 to 1. Includes only groups that were present at both
     * calls.
     */
    Map<Integer, Double> shares(long nowMillis) {
        long used = sources.cpus().usedNanos().getAsLong();
        double mayUse = Math.max(1, nowMillis - polledAtMillis)
                * MILLI_NANOS
                * sources.cpus().limit().getAsDouble();
        Map<Integer, Long> after = new HashMap<>();
        Map<Integer, Long> worked = new HashMap<>();
        for (Replica replica : sources.replicas().get()) {
            int group = replica.group();
            long nanos = replica.applyingNanos() + sources.readingNanos().applyAsLong(group);
            after.put(group, nanos);
            if (before.containsKey(group)) {
                // The counter restarts when a group leaves and returns.
                worked.put(group, Math.max(0, nanos - before.get(group)));
            }
        }
        double all = worked.values().stream().mapToLong(nanos -> nanos).sum();
        double forEach = Math.min(OVERHEAD_FACTOR_MAX, (used - usedBefore) / Math.max(1, all));
        Map<Integer, Double> shares = new HashMap<>();
        worked.forEach((group, nanos) -> shares.put(group, Math.min(1, nanos * forEach / mayUse)));
        before = after;
        usedBefore = used;
        polledAtMillis = nowMillis;
        return shares;
    }
}
