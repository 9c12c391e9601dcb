package dev.tepui.storage.group.consensus.raft.health;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.DiskHealth.State;
import java.util.Arrays;

/**
 * Derives a disk's health from regular polls. It counts polls instead of time, and discounts their lateness, so that a
 * paused or CPU-starved process does not blame its disk. Pure; not thread-safe.
 */
final class DiskAssessment {
    static final long POLL_MILLIS = 250;
    static final int STALLED_POLLS = 12;

    /** A disk is slow from this many slow polls in the window, which one slow probe does not reach. */
    static final int SLOW_POLLS = 20;

    static final int WINDOW_POLLS = 40;

    /** A disk is healthy again at this many slow polls in the window. */
    private static final int HEALTHY_POLLS = 4;

    /** A probe waits for a CPU after each of its system calls, and a poll only once. */
    private static final int WAITS_PER_PROBE = 4;

    private final long[] probeMillis = new long[3];
    private final long[] lateMillis = new long[8];
    private final long[] slowPolls = new long[WINDOW_POLLS];
    private int probeWaitPolls;
    private int logWaitPolls;
    private boolean hasLastProbeStalled;
    private State state = State.HEALTHY;

    /** Records a probe that has ended since the last poll. */
    void recordProbe(long millis) {
        push(probeMillis, millis);
        hasLastProbeStalled = probeWaitPolls >= STALLED_POLLS;
    }

    /**
     * Records a poll, and returns the health.
     *
     * @param late the milliseconds by which this poll is late
     * @param probeWaits whether a probe has been in progress since the last poll
     * @param logWaits whether a write to the Raft log has been in progress since the last poll
     */
    DiskHealth poll(long late, boolean probeWaits, boolean logWaits) {
        push(lateMillis, late);
        int step = late < POLL_MILLIS ? 1 : 0;
        probeWaitPolls = probeWaits ? probeWaitPolls + step : 0;
        logWaitPolls = logWaits ? logWaitPolls + step : 0;
        int waitPolls = Math.max(probeWaitPolls, logWaitPolls);
        long waitMillis = waitPolls * POLL_MILLIS;
        long cpuWaitMillis = WAITS_PER_PROBE * Arrays.stream(lateMillis).max().orElseThrow();
        // A busy CPU neither starts a fault nor ends one.
        long limitMillis = DiskHealth.SLOW_MILLIS + (state == State.HEALTHY ? cpuWaitMillis : 0);
        push(slowPolls, Math.max(waitMillis, probeMillis[0]) >= limitMillis ? 1 : 0);
        state = nextState(waitPolls);
        long medianMillis = Arrays.stream(probeMillis).sorted().toArray()[probeMillis.length / 2];
        return new DiskHealth(state, Math.max(waitMillis, medianMillis));
    }

    private State nextState(int waitPolls) {
        if (waitPolls >= STALLED_POLLS || hasLastProbeStalled) {
            return State.STALLED;
        }
        long slow = Arrays.stream(slowPolls).sum();
        return slow >= SLOW_POLLS || state != State.HEALTHY && slow > HEALTHY_POLLS ? State.SLOW : State.HEALTHY;
    }

    private static void push(long[] newestFirst, long value) {
        System.arraycopy(newestFirst, 0, newestFirst, 1, newestFirst.length - 1);
        newestFirst[0] = value;
    }
}
