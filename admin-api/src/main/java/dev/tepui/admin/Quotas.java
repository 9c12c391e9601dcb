package dev.tepui.admin;

/**
 * A pool's throughput quotas in capacity units per second, which apply regardless of table settings. 0 means no quota.
 *
 * @param tableReads the read quota of each table and of each global secondary index
 * @param tableWrites the write quota of each table and of each global secondary index
 * @param poolReads the read quota of all tables together
 * @param poolWrites the write quota of all tables together
 */
public record Quotas(long tableReads, long tableWrites, long poolReads, long poolWrites) {}
