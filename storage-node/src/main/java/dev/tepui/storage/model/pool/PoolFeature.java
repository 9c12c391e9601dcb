package dev.tepui.storage.model.pool;

/** The features that members may use only once the {@link PoolVersion} shows that all of them support it. */
public enum PoolFeature {
    /** Eventually consistent reads wait for the writes that the member has forwarded. */
    FRESH_READS(2),
    /** Members identify themselves on every connection. */
    HANDSHAKES(2),
    /** DynamoDB's own rules for item sizes and updates apply. */
    SERVICE_ITEM_RULES(2),
    /** Retries of clients are deduplicated, and transaction tokens are claimed. */
    RETRY_DEDUPLICATION(2),
    BACKUPS(3, "Backups become available"),
    SPLITS(4),
    /** A batch is one command per group. */
    MULTI_ITEM_WRITES(4),
    LOAD_REPORTS(4),
    CAPACITY_COORDINATION(4),
    QUOTAS(4, "Quotas become available"),
    TABLE_AUTOSCALING(4, "Auto scaling becomes available"),
    POLICIES(5, "Policies become available"),
    ENCRYPTION_AT_REST(5),
    GLOBAL_TABLES(6, "Global tables become available"),
    DAX(7, "DAX becomes available"),
    VECTOR_INDEXES(8, "Vector indexes become available"),
    /** Late control-plane requests are rejected by fence or table ID. */
    FENCES(9),
    /** Members store and exchange revoked permissions. */
    SHARED_DENIALS(9),
    /** Archives record where their changes end, and their gaps. */
    ARCHIVE_BOUNDS(9),
    /** The object store keeps several states of the pool. */
    POOL_STATE_HISTORY(9),
    /** Jobs count the crashes of members during their attempts. */
    CRASH_COUNTS(9),
    FORCED_RECOVERY(10),
    /** Inventories, final archiving, recovery windows of deleted tables, and takeovers. */
    DISASTER_RECOVERY(10, "Disaster recovery settings become available"),
    RESTORE_IN_PLACE(10, "An in-place restore can start"),
    /** Changes record the region of their write. */
    LOCAL_SINKS(10, "A stream sink can set localWritesOnly"),
    /** Anti-entropy compares digests. */
    REGION_DIGESTS(10),
    /** Each setting of a global table has its own version. */
    VERSIONED_SETTINGS(10),
    BULK_PUTS(11, "Bulk puts become available"),
    FILTERED_EXPORTS(11, "Filtered exports become available"),
    CONTRIBUTOR_INSIGHTS(11, "Contributor Insights becomes available"),
    TIMESTAMP_ITERATORS(11, "AT_TIMESTAMP becomes available"),
    /** Policies may test tags and name the actions of bulk operations. */
    EXTENDED_POLICIES(11),
    HNSW_FILES(11),
    SINK_INTEGRATIONS(
            12,
            "Function and Kafka sinks, and a stream sink's credentials, filters, batching and starting position,"
                    + " become available"),
    MIGRATION(12, "Live migration becomes available"),
    BULK_PUT_DEDUPLICATION(13),
    /** Backups with missing objects are marked. */
    DAMAGED_BACKUPS(13),
    /** A restored table has the hash seed of its source. */
    INHERITED_HASH_SEEDS(13),
    /** A group copies its records in short steps before it splits. */
    PREPARED_SPLITS(13),

    /** A migration has a quiet period, and groups mark the items written after the cutover. */
    CUTOVER_TRACKING(13, "A migration can set quietPeriodSeconds"),
    /** A removed migration waits for late changes. Its checkpoint tracks them, and has the sums of a verification. */
    DEFERRED_MIGRATION_END(14),
    /** The voters of each group compare their data. */
    REPLICA_COMPARISON(14),
    /** The response to a forwarded request reports where its time was spent. */
    FORWARDED_TIMES(14),
    /** Transactions and backfills limit the stored items that one log entry copies. */
    BOUNDED_ENTRIES(14),
    /** One member is the preferred leader of all groups of its cell. */
    LEADERS_TOGETHER(14),
    MEMBER_CHANGES(14, "Zones and members can change"),
    TENANTS(14, "The pool can be shared"),
    /** AssumeRole, read-only sessions, and policies that test session tags. */
    ROLE_SESSIONS(15, "AssumeRole and read-only sessions become available"),
    /** The changes that streams and sinks retain count towards a tenant's storage quota. */
    CHARGED_CHANGES(15),
    /** The retry of a control-plane request runs again if the catalogue has rejected an earlier attempt. */
    RETRIED_REJECTIONS(15),
    /** Deleted tables and backups can be kept. A deleted table's sinks drain, and its streams outlive it. */
    UNDOABLE_DELETIONS(16, "Deleted tables and backups can be kept"),
    /** A renamed sink continues from its position. */
    SINK_RENAMES(16),
    /** An archive's backlog can be skipped, which leaves a gap in the recovery window. */
    SKIPPED_BACKLOGS(16),
    /** A data key whose object is locked gets its new wrappings in further objects. */
    KEY_SUPPLEMENTS(16),
    /** A backup holds the state at its request, or fails. */
    BACKUP_UNDO_LOGS(16);

    private final int since;
    private final String promise;

    PoolFeature(int since) {
        this(since, "This feature becomes available");
    }

    PoolFeature(int since, String promise) {
        this.since = since;
        this.promise = promise;
    }

    /** The first pool version with this feature. */
    public int since() {
        return since;
    }

    /** Whether a pool of that version has this feature. */
    public boolean isIn(int poolVersion) {
        return poolVersion >= since;
    }

    /** The message for a client that requests this feature too early. */
    public String rejection() {
        return promise + " when all members of the pool have been upgraded";
    }
}
