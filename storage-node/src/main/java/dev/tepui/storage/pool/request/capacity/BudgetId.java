package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.scaling.Units;

/**
 * Identifies one capacity budget (token bucket) of a pool.
 *
 * @param number the number of the table or global secondary index, which is never reused; a tenant's account ID; 0 for
 *     the whole pool
 */
record BudgetId(long number, Kind kind, Units units) {
    /** Whose limit it is. */
    enum Kind {
        /** The limit of the table or index itself: its provisioned throughput or its on-demand maximum. */
        OWN,
        /** The quota per table and index. */
        TABLE_QUOTA,
        /** The pool-wide quota. */
        POOL_QUOTA,
        /** The quota of all of a tenant's tables. */
        TENANT_QUOTA
    }
}
