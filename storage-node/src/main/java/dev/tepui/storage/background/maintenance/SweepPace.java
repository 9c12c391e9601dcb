package dev.tepui.storage.background.maintenance;

/**
 * Sizes the deletions of expired items in one group, so that they keep up with its writes. Each item that clients write
 * pays for two deletions, which then need no background budget. Not thread-safe.
 */
final class SweepPace {

    /** As in BatchWriteItem. */
    static final int SMALL_ITEMS = 25;

    /** More than the clients' writes that a group has in flight. */
    static final int LARGE_ITEMS = 4_000;

    private static final int DELETIONS_PER_WRITE = 2;

    /** A few seconds of the highest write rate. */
    private static final int CREDIT_MAX = 200_000;

    private long writes = -1;
    private long credit;

    /** Records the group's count of writes after a pause, whose writes must not count for the next batch. */
    void resume(long clientWrites) {
        earn(clientWrites);
    }

    /** Returns the size of the next batch, which matches the writes since the last one. */
    int nextBatch(long clientWrites) {
        return Math.clamp(earn(clientWrites), SMALL_ITEMS, LARGE_ITEMS);
    }

    private long earn(long clientWrites) {
        // The count starts again when the replica is reopened.
        long earned = writes < 0 ? 0 : DELETIONS_PER_WRITE * Math.max(0, clientWrites - writes);
        writes = clientWrites;
        credit = Math.min(CREDIT_MAX, credit + earned);
        return earned;
    }

    /** Takes the credit for a batch, and returns whether it was enough. */
    boolean tryPay(int items) {
        boolean isEnough = credit >= items;
        credit -= isEnough ? items : 0;
        return isEnough;
    }
}
