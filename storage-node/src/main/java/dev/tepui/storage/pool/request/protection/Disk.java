package dev.tepui.storage.pool.request.protection;

/**
 * The size and free space of a member's data volume. Immutable.
 *
 * @param totalBytes the size of the file system
 * @param freeBytes the space still available to files
 * @param low whether less than the reserve is free; stays true until clearly more than the reserve is free again
 * @param nearlyLow whether less than twice the reserve is free
 */
public record Disk(long totalBytes, long freeBytes, boolean low, boolean nearlyLow) {
    /** The reserve depends on the volume's size. */
    public static final long AUTOMATIC_RESERVE = -1;

    /** Deletions, log tails and compactions never need more, so a large volume does not reserve a tenth of its size. */
    private static final long WORKING_BYTES = 20L << 30;

    /** A larger reserve holds the log that grows while a larger group is copied. */
    private static final int LARGE_VOLUME_SHARE = 32;

    private static final long RESERVE_MAX_BYTES = 80L << 30;

    private static final int RESERVE_SHARE = 10;

    /**
     * Evaluates the current state of a volume.
     *
     * @param reserve the reserve in bytes, or {@link #AUTOMATIC_RESERVE}
     * @param wasLow whether the volume was low at the previous check
     */
    static Disk of(long totalBytes, long freeBytes, long reserve, boolean wasLow) {
        long reserveBytes = reserveBytes(totalBytes, reserve);
        // Hysteresis, so that the state does not flap with every created or deleted file.
        long enough = wasLow ? reserveBytes + reserveBytes / 4 : reserveBytes;
        return new Disk(totalBytes, freeBytes, freeBytes < enough, freeBytes / 2 < reserveBytes);
    }

    /** Returns the fraction of the volume in use, from 0 to 1. */
    public double usedShare() {
        return totalBytes == 0 ? 0 : 1 - (double) freeBytes / totalBytes;
    }

    /** Returns the bytes that must stay free. {@code reserve} is in bytes, or {@link #AUTOMATIC_RESERVE}. */
    public static long reserveBytes(long totalBytes, long reserve) {
        long limit = Math.clamp(totalBytes / LARGE_VOLUME_SHARE, WORKING_BYTES, RESERVE_MAX_BYTES);
        return reserve == AUTOMATIC_RESERVE ? Math.min(totalBytes / RESERVE_SHARE, limit) : reserve;
    }
}
