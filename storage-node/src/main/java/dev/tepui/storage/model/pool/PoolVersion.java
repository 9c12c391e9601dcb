package dev.tepui.storage.model.pool;

/**
 * The format version of a pool, which determines the commands, values and messages that its members may write and send
 * to each other. It rises automatically once every member has announced support for a newer one; until then, a rollback
 * to the previous release is possible.
 *
 * <p>Reading does not depend on it: a member reads every format that it supports, and applying a command never checks
 * the version.
 */
@FunctionalInterface
public interface PoolVersion {
    /** The version of pools whose members announce no version. */
    int FIRST = 1;

    /** The highest version that this binary supports. */
    int NEWEST = 13;

    /** The first with fresh reads, handshakes between members, and DynamoDB's rules for item sizes and updates. */
    int FRESH_READS = 2;

    /** The first version with table archiving, see {@code command.Command.OfArchiving} and {@code OfBackups}. */
    int BACKUPS = 3;

    /**
     * The first version with group splits, see {@code command.Command.OfSplitting}, and with multi-item writes as one
     * command per group, see {@code command.Command.WriteItems}.
     */
    int SPLITS = 4;

    /** The first version with per-table policies and keys, and with TLS between members. */
    int SECURITY = 5;

    /** The first version with global tables, see {@code region.VersioningSettings}. */
    int REGIONS = 6;

    /** The first version that serves DAX clients, see {@code catalogue.AttributeList}. */
    int ACCELERATOR = 7;

    /** The first version with vector indexes, see {@code table.VectorIndex}. */
    int VECTORS = 8;

    /** The first version in which late control-plane requests are fenced and jobs record their attempts and bounds. */
    int SAFEGUARDS = 9;

    /**
     * The first version with forced recovery, in-place restores, and separately versioned settings of global tables.
     */
    int DISASTER_RECOVERY = 10;

    /** The first version with filtered exports, bulk puts and Contributor Insights. */
    int BULK_OPERATIONS = 11;

    /** The first version with Lambda and Kafka sinks, sink credentials and live migration. */
    int INTEGRATIONS = 12;

    /** The first version in which groups remember the records of bulk puts and the items written after a cutover. */
    int WRITE_TRACKING = 13;

    /** Returns the pool version as known to this node, which never decreases. Thread-safe. Non-blocking. */
    int get();

    /** Whether all members support the given version. */
    default boolean isAtLeast(int version) {
        return get() >= version;
    }
}
