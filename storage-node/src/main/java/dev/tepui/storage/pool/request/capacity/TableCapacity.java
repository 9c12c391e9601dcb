package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.scaling.Units;

/**
 * Admission control for one table and its global secondary indexes on this node. The cost of a request is known only
 * afterwards, so a request is admitted while the balance is positive and is then charged in full, even if the balance
 * becomes negative. Thread-safe and cheap.
 */
public interface TableCapacity {
    /** The limiter of a table without limits. */
    TableCapacity UNLIMITED = new TableCapacity() {
        @Override
        public Throttled throttled(String indexOrNull, Units units) {
            return null;
        }

        @Override
        public boolean hasRoom(String indexOrNull, Units units) {
            return true;
        }

        @Override
        public void take(String indexOrNull, Units units, double amount) {}
    };

    /**
     * The reason why a request is throttled.
     *
     * @param limit the limit that was exceeded
     * @param retryAfterMillis the time until the balance is positive again
     */
    record Throttled(Limit limit, long retryAfterMillis) {}

    /** The kinds of limit. */
    enum Limit {
        /** The table's or index's provisioned units. */
        PROVISIONED,
        /** The maximum set in OnDemandThroughput. */
        ON_DEMAND_MAXIMUM,
        /** The pool's quota per table. */
        TABLE_QUOTA,
        /** The pool's quota for all tables together. */
        POOL_QUOTA,
        /** The quota for all tables of a tenant together. */
        TENANT_QUOTA
    }

    /**
     * Returns why a request is throttled, or null if it is admitted. Call once per request, or per item of a batch,
     * because throttled requests count towards autoscaling.
     *
     * @param indexOrNull a global secondary index, or null for the table and its local secondary indexes
     */
    Throttled throttled(String indexOrNull, Units units);

    /**
     * Returns whether {@link #throttled} would return null, without counting a throttled request.
     *
     * @param indexOrNull as in {@link #throttled}
     */
    boolean hasRoom(String indexOrNull, Units units);

    /** Charges the consumed units. */
    void take(String indexOrNull, Units units, double amount);
}
