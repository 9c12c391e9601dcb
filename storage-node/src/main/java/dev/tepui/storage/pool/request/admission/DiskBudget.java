package dev.tepui.storage.pool.request.admission;

/**
 * The bytes per second that all background work together may read and write. It is unlimited until the volume is
 * congested, and then falls below what the work has just used. It stays there for a minute, so that testing the
 * volume's limit again delays less than 1% of the requests. Pure; not thread-safe.
 */
final class DiskBudget {
    /** A fifth of the bandwidth of an ordinary cloud volume. */
    static final double FLOOR_BYTES_PER_SECOND = 25e6;

    static final double CAUTIOUS_SECONDS = 60;
    private static final double CUT = 0.7;
    private static final double GROWTH_PER_SECOND = 1.1;

    /** Above this rate, the CPU limits the work. */
    private static final double UNLIMITED_BYTES_PER_SECOND = 4e9;

    private double bytesPerSecond = Double.POSITIVE_INFINITY;
    private double calmSeconds;

    // Measured in the current interval.
    private long jobBytes;

    // Measured in the last interval.
    private double jobBytesPerSecond;
    private double compactedBytesPerSecond;

    double bytesPerSecond() {
        return bytesPerSecond;
    }

    /** What compactions leave to all other work, and at least half. */
    double forJobs() {
        return Math.max(bytesPerSecond / 2, bytesPerSecond - compactedBytesPerSecond);
    }

    double forCompactions() {
        return Math.max(bytesPerSecond / 2, bytesPerSecond - jobBytesPerSecond);
    }

    void recordJob(long bytes) {
        jobBytes += bytes;
    }

    /** Ends an interval, and adapts the budget. */
    void advance(double seconds, long compactedBytes, boolean wasCongested) {
        jobBytesPerSecond = jobBytes / seconds;
        compactedBytesPerSecond = compactedBytes / seconds;
        jobBytes = 0;
        double used = jobBytesPerSecond + compactedBytesPerSecond;
        calmSeconds = wasCongested ? 0 : calmSeconds + seconds;
        if (wasCongested) {
            bytesPerSecond = Math.max(FLOOR_BYTES_PER_SECOND, CUT * Math.min(bytesPerSecond, used));
        } else if (calmSeconds > CAUTIOUS_SECONDS) {
            bytesPerSecond *= Math.pow(GROWTH_PER_SECOND, Math.min(seconds, calmSeconds - CAUTIOUS_SECONDS));
        }
        if (bytesPerSecond > UNLIMITED_BYTES_PER_SECOND) {
            bytesPerSecond = Double.POSITIVE_INFINITY;
        }
    }
}
