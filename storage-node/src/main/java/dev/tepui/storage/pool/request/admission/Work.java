package dev.tepui.storage.pool.request.admission;

import java.util.Locale;

/** The kinds of background work that share the {@link BackgroundBudget}. */
public enum Work {
    /** Records existing items for a new index, region or sink. */
    BACKFILL,
    /** Loads items from a backup or from files. */
    LOAD,
    /** Writes the records of a bulk put. */
    BULK_PUT,
    /** Copies a table in a live migration. */
    MIGRATION,
    /** Applies the source's changes in a live migration. It never waits, because it stands in for clients. */
    MIGRATION_STREAM,
    /** Writes a table to files. */
    EXPORT,
    /** Writes a full copy of a table to the object store. */
    ARCHIVE,
    /** Compares a global table with other regions. */
    ANTI_ENTROPY,
    /** Computes digests for the comparison of a group's replicas. */
    COMPARISON,
    /** Indexes and deletes expired items. */
    EXPIRY,
    /** Builds an HNSW index. */
    HNSW,
    /** Checks the member's files. */
    SCRUB,
    /** Exports and sends a Raft snapshot. */
    SNAPSHOT,
    /** Flushes and compacts the store. */
    COMPACTION;

    /** Whether its steps wait for the disk budget. Compactions have their own limiter. */
    boolean isDiskJob() {
        return this != MIGRATION_STREAM && this != HNSW && this != COMPACTION;
    }

    /** Whether it ends, so that it needs no lasting capacity. The others follow the writes of clients. */
    boolean isFinite() {
        return this != MIGRATION_STREAM && this != EXPIRY && this != COMPACTION;
    }

    /** Whether it waits while compactions are behind. */
    boolean addsItems() {
        return this == BACKFILL || this == LOAD || this == BULK_PUT || this == MIGRATION;
    }

    /** The value of the metric label {@code work}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
