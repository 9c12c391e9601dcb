package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import java.nio.ByteBuffer;

/** What a member reports about a request that was forwarded to it, in microseconds. */
record ForwardedTimes(int processing, int admission, int replication, int disk, int pause, int leaderAge) {
    static final int BYTES = 6 * Integer.BYTES;

    static ForwardedTimes of(Timeline ended, long pauseNanos, long leaderAgeNanos) {
        return new ForwardedTimes(
                micros(ended.localNanos(Phase.PROCESSING)),
                micros(ended.localNanos(Phase.ADMISSION)),
                micros(ended.localNanos(Phase.REPLICATION)),
                micros(ended.localNanos(Phase.DISK)),
                micros(pauseNanos),
                micros(leaderAgeNanos));
    }

    private static int micros(long nanos) {
        return Math.clamp(nanos / 1_000, 0, Integer.MAX_VALUE);
    }

    static ForwardedTimes get(ByteBuffer in) {
        return new ForwardedTimes(in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt());
    }

    ByteBuffer put(ByteBuffer out) {
        return out.putInt(processing)
                .putInt(admission)
                .putInt(replication)
                .putInt(disk)
                .putInt(pause)
                .putInt(leaderAge);
    }

    void addTo(Timeline ofSender, String member) {
        ofSender.recordForwarded(member, phase -> 1_000L * microsOf(phase), 1_000L * pause);
        ofSender.recordLeaderAge(1_000L * leaderAge);
    }

    private int microsOf(Phase phase) {
        return switch (phase) {
            case PROCESSING -> processing;
            case ADMISSION -> admission;
            case REPLICATION -> replication;
            case DISK -> disk;
            case FORWARDING, RESPONSE -> 0;
        };
    }
}
