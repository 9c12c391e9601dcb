package dev.tepui.storage.task;

import java.util.List;
import java.util.stream.Stream;

/**
 * Detects that the process has not run, from a timer that is late. The garbage collector's own statistics would miss
 * CPU throttling, other safepoints and suspended machines. One thread ticks, and any may read.
 */
final class PauseDetector {
    static final long TICK_NANOS = 25_000_000;

    /** A shorter delay is ordinary scheduling. */
    private static final long PAUSE_MIN_NANOS = 20_000_000;

    private static final int PAUSES_MAX = 64;

    private record Pause(long endNanos, long nanos) {}

    /** @param pauses the latest first */
    private record State(long tickNanos, List<Pause> pauses) {
        List<Pause> pausesAt(long nowNanos) {
            long late = nowNanos - tickNanos - TICK_NANOS;
            return late < PAUSE_MIN_NANOS
                    ? pauses
                    : Stream.concat(Stream.of(new Pause(nowNanos, late)), pauses.stream())
                            .limit(PAUSES_MAX)
                            .toList();
        }
    }

    private volatile State state;

    PauseDetector(long nowNanos) {
        state = new State(nowNanos, List.of());
    }

    void tick(long nowNanos) {
        state = new State(nowNanos, state.pausesAt(nowNanos));
    }

    /** See {@link Machine#pausedNanos}. It includes a pause after which the timer has not run yet. */
    long pausedNanos(long nowNanos, long periodNanos) {
        long sum = 0;
        for (Pause pause : state.pausesAt(nowNanos)) {
            if (nowNanos - pause.endNanos() > periodNanos) {
                break;
            }
            sum += pause.nanos();
        }
        return sum;
    }
}
