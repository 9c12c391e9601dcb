package dev.tepui.storage.api.operation;

import dev.tepui.storage.pool.request.admission.Rejection;

/**
 * Receives the table usage of requests, for metrics. Called from any thread, including those of the consensus engine,
 * so it must be fast and must not throw. Only existing tables are reported, by name.
 */
public interface TableUsageObserver {
    /** Ignores all reports. */
    TableUsageObserver NONE = new TableUsageObserver() {
        @Override
        public void read(String table, String index, double units) {}

        @Override
        public void written(String table, double units) {}

        @Override
        public void returned(String table, int items) {}

        @Override
        public void conflicted(String table, int items) {}

        @Override
        public void throttled(String table, String index, String reason) {}

        @Override
        public void admitted(String table, long cost) {}

        @Override
        public void rejected(String table, Rejection cause) {}
    };

    /**
     * Reports a read.
     *
     * @param index the global secondary index that was read; empty for the table and its local indexes
     * @param units the capacity units
     */
    void read(String table, String index, double units);

    /** Reports the capacity units of writes to the table and its local indexes. */
    void written(String table, double units);

    /** Reports the number of items that a Query, Scan, search or SELECT returns. */
    void returned(String table, int items);

    /** Reports the number of items that could not be read or written because a transaction has locked them. */
    void conflicted(String table, int items);

    /**
     * Reports a throttled read or write. Called once per affected item of a batch or transaction.
     *
     * @param index the global secondary index whose capacity was exhausted; empty for the table and its local indexes
     * @param reason the reason that the client receives
     */
    void throttled(String table, String index, String reason);

    /** Reports the estimated cost of an admitted request, in microseconds of CPU time. */
    void admitted(String table, long cost);

    /** Reports a request that this member or the one that should execute it has not admitted. */
    void rejected(String table, Rejection cause);
}
