package dev.tepui.storage.metrics;

/**
 * Defines every Prometheus metric of a storage node. The unit is the last word of the name, before {@code _total} for a
 * counter. Dashboards and alerts use the names and labels, so any change needs a changelog entry. The JVM's own metrics
 * ({@code jvm_…}, {@code process_…}) are exported in addition.
 */
public enum Metric {
    REQUESTS(
            "tepui_requests_total",
            "Completed requests. The result is OK or the error type. The table is empty if the request"
                    + " names no table, several tables or a table that does not exist.",
            "operation",
            "table",
            "result"),
    REFUSED_CALLERS(
            "tepui_refused_callers_total",
            "Requests that failed authentication or authorization. The reason is the error type, such as"
                    + " AccessDeniedException. The label passes is true if the pool allowed the request because it is"
                    + " in Observe mode.",
            "reason",
            "passes"),
    REQUEST_SECONDS(
            "tepui_request_seconds",
            "Request latency, from the last byte of the request to the first byte of the response.",
            "operation"),
    TABLE_REQUEST_SECONDS(
            "tepui_table_request_seconds",
            "Latency of successful requests for a table. Has a sum and a count, but no quantiles.",
            "operation",
            "table"),
    TABLE_LATENCY_SECONDS(
            "tepui_table_latency_seconds",
            "Latency of successful requests, for up to 200 pairs of table and operation. A pair without requests"
                    + " is removed after 5 to 10 minutes.",
            "operation",
            "table"),
    CONSUMED_READ_UNITS(
            "tepui_consumed_read_units_total",
            "Read capacity units consumed by a table and its local secondary indexes (index is empty), or"
                    + " by a global secondary index.",
            "table",
            "index"),
    CONSUMED_WRITE_UNITS(
            "tepui_consumed_write_units_total",
            "Write capacity units consumed by a table and its local secondary indexes.",
            "table"),
    INDEX_WRITE_UNITS(
            "tepui_index_consumed_write_units_total",
            "Write capacity units consumed by a global secondary index. They are counted when its entries"
                    + " are written, shortly after the items.",
            "table",
            "index"),
    PROVISIONED_READ_UNITS(
            "tepui_provisioned_read_units",
            "Provisioned read capacity units per second of a table (index is empty) or a global secondary"
                    + " index. Absent in on-demand mode. Every member reports the same value.",
            "table",
            "index"),
    PROVISIONED_WRITE_UNITS(
            "tepui_provisioned_write_units",
            "Provisioned write capacity units per second of a table (index is empty) or a global secondary"
                    + " index. Absent in on-demand mode. Every member reports the same value.",
            "table",
            "index"),
    MAX_READ_UNITS(
            "tepui_max_read_units",
            "Autoscaling or on-demand maximum of read units per second for a table (index is empty) or a"
                    + " global secondary index. Absent without a maximum. Every member reports the same value.",
            "table",
            "index"),
    MAX_WRITE_UNITS(
            "tepui_max_write_units",
            "Autoscaling or on-demand maximum of write units per second for a table (index is empty) or a"
                    + " global secondary index. Absent without a maximum. Every member reports the same value.",
            "table",
            "index"),
    ADMISSION_COST_SECONDS(
            "tepui_admission_cost_seconds_total",
            "Estimated CPU time of the requests for a table that this member has received and admitted. Tables"
                    + " share an overloaded pool by this cost.",
            "table"),
    ADMISSION_REJECTIONS(
            "tepui_admission_rejections_total",
            "Requests that were throttled because a member was overloaded, counted on the member that received"
                    + " them. The cause is timeout, memory, hot_key or disconnected.",
            "table",
            "cause"),
    ADMISSION_WAIT_SECONDS(
            "tepui_admission_wait_seconds",
            "Queueing delay, until a request is admitted or rejected. The gate is reads or writes on the member that"
                    + " receives a request, and readers or proposals on the member that executes it.",
            "gate"),
    ADMISSION_WAITING("tepui_admission_waiting_requests", "Requests that are waiting for admission.", "gate"),
    ADMISSION_LIMIT_SECONDS(
            "tepui_admission_limit_seconds",
            "Estimated CPU time of the requests that may be in flight behind a gate. Shrinks while requests are"
                    + " delayed.",
            "gate"),
    BACKGROUND_BUDGET_CPUS(
            "tepui_background_budget_cpus",
            "CPUs that background work may use, by its estimated cost. +Inf on a member without client requests."),
    BACKGROUND_COST_SECONDS("tepui_background_cost_seconds_total", "Estimated CPU time of background work.", "work"),
    BACKGROUND_WAIT_SECONDS(
            "tepui_background_wait_seconds_total",
            "Time for which background work has waited for the budget, to leave the member to clients.",
            "work"),
    THROTTLE_EVENTS(
            "tepui_throttle_events_total",
            "Reads and writes that were throttled because a table (index is empty) or a global secondary"
                    + " index exceeded its capacity, and requests that an overloaded member rejected. For capacity,"
                    + " each item of a batch or transaction counts. The reason is the one that clients receive, such as"
                    + " TableReadProvisionedThroughputExceeded.",
            "table",
            "index",
            "reason"),
    CACHE_REQUESTS(
            "tepui_cache_requests_total",
            "Successful eventually consistent reads of DAX clients. The result is hit, or miss if any item was read"
                    + " from the table. Requires the cache.",
            "operation",
            "result"),
    CACHE_MEMORY_BYTES("tepui_cache_memory_bytes", "Estimated heap memory of the entries in the DAX cache."),
    CACHE_MEMORY_LIMIT_BYTES("tepui_cache_memory_limit_bytes", "Heap memory that the DAX cache may use."),
    RETURNED_ITEMS(
            "tepui_returned_items_total",
            "Items returned by Query, Scan, SearchVectors and PartiQL SELECT statements.",
            "table"),
    TRANSACTION_CONFLICTS(
            "tepui_transaction_conflicts_total",
            "Item reads and writes that were rejected because a transaction had locked the item. A batch"
                    + " or transaction can count several times.",
            "table"),
    TENANT_QUOTA(
            "tepui_tenant_quota",
            "A quota of a tenant of a shared pool, on the catalogue's leader. The resource is tables, storage_bytes,"
                    + " read_units or write_units. Units are per second. Absent without that quota.",
            "tenant",
            "resource"),
    TENANT_USAGE(
            "tepui_tenant_usage",
            "What counts towards a tenant's quotas of tables and storage_bytes, on the catalogue's leader. The size"
                    + " can be one scrape old.",
            "tenant",
            "resource"),
    HOTTEST_KEY_SHARE(
            "tepui_hottest_key_share",
            "Share of the most accessed partition key, from 0 to 1, in the capacity units that this member has"
                    + " counted in the last minute for a table (index is empty) or a global secondary index. Requires"
                    + " Contributor Insights.",
            "table",
            "index"),
    TABLE_ITEMS(
            "tepui_table_items",
            "Items of a table in a replication group that this member leads. Sum the maximum of each group to"
                    + " get what DescribeTable returns.",
            "table",
            "group"),
    TABLE_BYTES(
            "tepui_table_bytes",
            "Size of a table's items in a replication group that this member leads. Sum the maximum of each"
                    + " group to get what DescribeTable returns.",
            "table",
            "group"),
    INDEX_BYTES(
            "tepui_index_bytes",
            "Size of a local or global secondary index in a replication group that this member leads.",
            "table",
            "index",
            "group"),
    TABLE_RETAINED_BYTES(
            "tepui_table_retained_bytes",
            "Size on disk of the changes that a table retains for its stream, indexes, sinks, archive and other"
                    + " regions, in a replication group that this member leads.",
            "table",
            "group"),
    ARCHIVE_BYTES(
            "tepui_archive_bytes",
            "Size of the objects that a replication group has in a table's archive for point-in-time recovery (PITR),"
                    + " on the group's leader. It excludes on-demand backups.",
            "table",
            "group"),
    TABLE_LOAD_PERCENT(
            "tepui_table_load_percent",
            "Progress of a table's restore or import in a replication group that this member leads, without its"
                    + " global indexes. The mean over all groups is the progress of the table."
                    + " Present only during the load.",
            "table",
            "group"),
    INDEX_BACKFILL_PERCENT(
            "tepui_index_backfill_percent",
            "Backfill progress of a new index in a replication group that this member leads. The mean over"
                    + " all groups is the progress of the index. Present only during the backfill.",
            "table",
            "index",
            "group"),
    CALLS_IN_FLIGHT(
            "tepui_calls_in_flight",
            "Requests from this member's clients that are waiting for a replica: proposals, forwarded"
                    + " requests and reads behind a barrier."),
    EXPIRED_ITEMS("tepui_expired_items_total", "Expired items that this member has deleted (TTL).", "table"),
    EXPIRY_LAG_SECONDS(
            "tepui_expiry_lag_seconds",
            "Time since the expiry of the next item to delete, in the replication groups that this member"
                    + " leads, or 0 if there is none. Grows while TTL sweeps are paused."),
    TRANSACTIONS_RECOVERED(
            "tepui_transactions_recovered_total",
            "Transaction parts that this member completed because the member that started them failed or"
                    + " could not reach a replication group."),
    TRANSACTION_OLDEST_SECONDS(
            "tepui_transaction_oldest_seconds",
            "Age of the oldest unfinished transaction in the replication groups that this member leads, or"
                    + " 0 if there is none. More than a few seconds means that the coordinating group has no leader."),
    RAFT_ROLE(
            "tepui_raft_role",
            "1 for the replica's current Raft role, and 0 for the others. The roles are LEADER, FOLLOWER,"
                    + " LEARNER, CANDIDATE and ERROR.",
            "group",
            "role"),
    RAFT_HAS_LEADER(
            "tepui_raft_has_leader", "1 if the replica knows a leader of its replication group, otherwise 0.", "group"),
    RAFT_TERM("tepui_raft_term", "Current Raft term of the replica.", "group"),
    RAFT_APPLYING_SECONDS(
            "tepui_raft_applying_seconds_total",
            "Time that the replica has spent applying its Raft log. One thread applies the log, so a rate"
                    + " near 1 means that the replication group is saturated.",
            "group"),
    RAFT_APPLIED_INDEX(
            "tepui_raft_applied_index", "Index of the last Raft log entry that the replica has applied.", "group"),
    RAFT_COMMITTED_INDEX(
            "tepui_raft_committed_index",
            "Index of the last Raft log entry that the replica knows to be committed.",
            "group"),
    RAFT_LAG_ENTRIES(
            "tepui_raft_lag_entries", "Committed Raft log entries that the replica has not applied yet.", "group"),
    GROUP_STOPPED("tepui_group_stopped", "1 while a poison entry stops the replica; otherwise absent.", "group"),
    RAFT_PROPOSALS_IN_FLIGHT(
            "tepui_raft_proposals_in_flight",
            "Raft proposals of the replica that have not completed, including those that other members" + " forwarded.",
            "group"),
    RAFT_LOG_FSYNC_SECONDS(
            "tepui_raft_log_fsync_seconds",
            "Latency of a write to the Raft log, including its fsync and the wait for concurrent writes. One"
                    + " write can contain many entries."),
    RAFT_COMMIT_SECONDS(
            "tepui_raft_commit_seconds",
            "Commit latency on the leader, from a Raft proposal until its entry is replicated to a quorum and"
                    + " applied. Failed proposals are not counted."),
    RAFT_LEADER_CHANGES(
            "tepui_raft_leader_changes_total",
            "Leader changes that the replica has seen, including leadership transfers and re-elections of the"
                    + " same member. The first leader after the replica starts is not counted.",
            "group"),
    RAFT_LOG_MEMORY_BYTES(
            "tepui_raft_log_memory_bytes", "Off-heap memory that the Raft log of all replication groups uses."),
    DELIVERY_SECONDS(
            "tepui_change_delivery_seconds",
            "Time from a write until its change is durably delivered to a consumer. The kind of consumer"
                    + " is index, sink or region.",
            "kind"),
    DELIVERED_CHANGES(
            "tepui_change_deliveries_total",
            "Changes delivered to a consumer of a table, including redeliveries.",
            "table",
            "kind",
            "consumer"),
    DELIVERY_FAILURES(
            "tepui_change_delivery_failures_total",
            "Failed deliveries to a consumer of a table. They are retried.",
            "table",
            "kind",
            "consumer"),
    DELIVERY_OLDEST_SECONDS(
            "tepui_change_delivery_oldest_seconds",
            "Age of the oldest change that this member has not yet delivered to a consumer, or 0 if there"
                    + " is none. Undelivered changes are retained on disk.",
            "table",
            "kind",
            "consumer"),
    DEAD_LETTERS(
            "tepui_change_dead_letters_total",
            "Changes that were sent to a stream sink's dead-letter target because its receiver did not"
                    + " accept them.",
            "table",
            "kind",
            "consumer"),
    DROPPED_CHANGES(
            "tepui_change_deliveries_dropped_total",
            "Changes that were dropped because they reached a stream sink's maximum record age, or because the"
                    + " sink was removed, before they were delivered.",
            "table",
            "kind",
            "consumer"),
    REGION_REACHABLE(
            "tepui_region_reachable",
            "1 if this member's last contact with a peer region succeeded, otherwise 0.",
            "region"),
    REGION_AUTHORITY_EXPIRY_SECONDS(
            "tepui_region_authority_expiry_seconds",
            "Time until the last of the trusted certificate authority (CA) certificates of a peer region" + " expires.",
            "region"),
    REGION_CLOCK_AHEAD_SECONDS(
            "tepui_region_clock_ahead_seconds",
            "Clock skew of a peer region: positive if its clock is ahead of this pool's, negative if it is"
                    + " behind. A region defers items whose version timestamp is more than a minute ahead of its"
                    + " clock.",
            "region"),
    REGION_OLDEST_SECONDS(
            "tepui_region_oldest_seconds",
            "Age of the oldest change that this member has not yet replicated to a peer region, or 0 if"
                    + " there is none. Grows while the region is unreachable or rejects changes.",
            "region"),
    REGION_SECONDS(
            "tepui_region_replication_seconds",
            "Replication latency, from a write until it is durable in a peer region.",
            "region"),
    TABLE_REGION_SECONDS(
            "tepui_table_replication_seconds",
            "Replication latency of a table, like ReplicationLatency in CloudWatch. Has a sum and a count,"
                    + " but no quantiles.",
            "table",
            "region"),
    REGION_SENT_ITEMS(
            "tepui_region_sent_items_total",
            "Item versions that this member has sent to a peer region. Several writes to an item can be"
                    + " sent as one version.",
            "region"),
    REGION_TAKEN_ITEMS(
            "tepui_region_taken_items_total",
            "Item versions that this member has received from a peer region and stored. Versions that were"
                    + " already known do not count.",
            "region"),
    REGION_LATE_ITEMS(
            "tepui_region_late_items_total",
            "Item versions from a peer region that were discarded because a later write from another"
                    + " region was already stored (last writer wins).",
            "region"),
    REGION_REPAIRED_ITEMS(
            "tepui_region_repaired_items_total",
            "Item versions that anti-entropy found missing in a peer region and resent. Grows if a lost"
                    + " region had replicated to only some peers, or if a region cannot reach all of them. Any other"
                    + " growth indicates a fault.",
            "region"),
    REGION_EQUAL_TIMESTAMP(
            "tepui_region_equal_timestamp_seconds",
            "Unix time up to which anti-entropy has verified that a peer region has the writes of all"
                    + " shared tables. Absent before the first run. Every member reports the same value.",
            "region"),
    RECOVERY_AGE_SECONDS(
            "tepui_recovery_age_seconds",
            "Age of the latest recovery point of a table with point-in-time recovery (PITR), in the"
                    + " replication groups that this member leads. The maximum over all members is the current RPO.",
            "table"),
    ARCHIVED_BYTES(
            "tepui_archived_bytes_total",
            "Size, before compression, of the items and changes that this member has archived to the"
                    + " object store.",
            "table"),
    ARCHIVE_FAILURES(
            "tepui_archive_failures_total",
            "Failed attempts to archive a table's items or changes to the object store. They are retried."
                    + " The reason \"other\" means that the failure did not come from the object store.",
            "table",
            "reason"),
    ARCHIVE_RESTARTS(
            "tepui_archive_restarts_total",
            "New gaps in a table's recovery window, and aborted backups, because the archive backlog grew too large"
                    + " or objects are missing from the object store.",
            "table"),
    BACKUP_CREATING_SECONDS(
            "tepui_backup_creating_seconds",
            "Age of a table's oldest backup in progress, or 0 if none is in progress. Present only for"
                    + " tables with a backup. Every member reports the same value.",
            "table"),
    BACKUP_TIMESTAMP_SECONDS(
            "tepui_backup_timestamp_seconds",
            "Unix time of the recovery point of a table's newest complete on-demand backup. Every member"
                    + " reports the same value.",
            "table"),
    STORE_MEMORY_BYTES(
            "tepui_store_memory_bytes",
            "Off-heap memory that the store uses. The purpose is block_cache, block_cache_pinned, memtables or"
                    + " table_readers. The value for block_cache includes block_cache_pinned and memtables.",
            "purpose"),
    STORE_WRITE_STALL_SECONDS(
            "tepui_store_write_stall_seconds_total",
            "Time for which RocksDB has delayed or blocked writes to the store because flushes or compactions"
                    + " were behind. A stall is counted when it ends."),
    STORE_WRITES_STOPPED(
            "tepui_store_writes_stopped",
            "1 while RocksDB blocks all writes to the store until a flush or compaction finishes, otherwise 0."),
    STORE_PENDING_COMPACTION_BYTES(
            "tepui_store_pending_compaction_bytes",
            "Estimated size of the data that the store's compactions must rewrite to catch up."),
    STORE_INDEX_BYTES("tepui_store_index_bytes", "Size of the index and filter blocks of the store's files."),
    STORE_INDEX_CAPACITY_BYTES(
            "tepui_store_index_capacity_bytes", "The part of the block cache that index and filter blocks may use."),
    STORE_NEEDED_MEMORY_BYTES(
            "tepui_store_needed_memory_bytes",
            "The memory limit, in whole GiB, at which index and filter blocks fit the block cache with room to grow."),
    STORE_DISK_BYTES("tepui_store_disk_bytes", "Size of the store's files."),
    STORE_FAMILY_DISK_BYTES(
            "tepui_store_family_disk_bytes",
            "Size of the store's files by column family. The family \"changes\" holds what is retained for"
                    + " streams and other consumers of changes.",
            "family"),
    VECTOR_MEMORY_BYTES(
            "tepui_vector_memory_bytes", "Memory that vector indexes use on this member, including their heap memory."),
    VECTOR_MEMORY_LIMIT_BYTES(
            "tepui_vector_memory_limit_bytes",
            "Memory limit for vector indexes on this member. At 90% of the limit, writes that contain"
                    + " vectors are rejected."),
    VECTORS_IN_GRAPHS(
            "tepui_vectors_in_graphs",
            "Vectors in HNSW indexes on this member. All other vectors are searched exhaustively."),
    VECTOR_INDEXES_MISSING(
            "tepui_vector_indexes_missing",
            "Vector indexes that do not fit into this member's vector memory, counted once per replication"
                    + " group. If no member has all vectors of an index, searches are slow or fail."),
    DISK_FREE_BYTES("tepui_disk_free_bytes", "Free space on the data volume."),
    DISK_TOTAL_BYTES("tepui_disk_total_bytes", "Capacity of the data volume."),
    DISK_OWN_BYTES(
            "tepui_disk_own_bytes",
            "Size of this member's files. The rest of the used space is other data on the same file system."),
    DISK_LOW(
            "tepui_disk_low",
            "1 if the data volume is almost full, otherwise 0. A replication group rejects writes that add"
                    + " data while a majority of its members reports 1."),
    DISK_FAULT("tepui_disk_fault", "1 while the data volume is \"slow\" or \"stalled\", otherwise 0.", "state"),
    DISK_FAILING("tepui_disk_failing", "1 if the data volume has been damaged repeatedly, otherwise 0."),
    DAMAGE_UNREPAIRED("tepui_damage_unrepaired", "Damaged files and diverged replicas, by repair state.", "state"),
    DAMAGE_AGE_SECONDS("tepui_damage_age_seconds", "Time since damage was last found; absent without recent damage."),
    GROUP_DIVERGED("tepui_group_diverged", "1 on a leader whose replicas differ without a majority, else 0.", "group"),
    VERIFICATION_INTERVAL_SECONDS("tepui_verification_interval_seconds", "Time allowed for a scrub or a comparison."),
    SCRUB_PENDING_BYTES("tepui_scrub_pending_bytes", "Bytes that the current scrub has yet to check."),
    SCRUB_AGE_SECONDS(
            "tepui_scrub_age_seconds",
            "Time since the last complete scrub started, or since verification became possible."),
    COMPARISON_AGE_SECONDS(
            "tepui_comparison_age_seconds",
            "Time since the last complete comparison of a led group started, or since verification became possible.",
            "group"),
    READY(
            "tepui_ready",
            "1 if the member can serve all requests, otherwise 0. This is stricter than the pod's"
                    + " readiness probe, which requires only eventually consistent reads."),
    POOL_MEMBERS(
            "tepui_pool_members",
            "Members of the pool, as known to this member. If fewer members are scraped, some are" + " unavailable."),
    POOL_GROUPS(
            "tepui_pool_groups", "Replication groups of the pool, excluding the catalogue, as known to this member."),
    GROUPS_DIVIDED("tepui_groups_divided_total", "Replication groups that this member has split as their leader."),
    CLOCK_AHEAD_SECONDS(
            "tepui_clock_ahead_seconds",
            "Clock skew of this member: positive if its clock is ahead of the majority of the pool,"
                    + " negative if it is behind. A wrong clock is harmless while the clocks of the other zones are"
                    + " correct."),
    POOL_VERSION(
            "tepui_pool_version",
            "The pool version, which determines the formats that members write and send. It does not rise"
                    + " while a member runs an older release."),
    CERTIFICATE_EXPIRY_SECONDS(
            "tepui_certificate_expiry_seconds",
            "Time until a TLS certificate of this member expires; negative after it has expired. The label"
                    + " use is \"api\", or \"members\" for connections between members.",
            "use"),
    MIGRATION_PHASE(
            "tepui_migration_phase",
            "1 for the current phase of a live migration. Only the catalogue's leader exports migration metrics.",
            "table",
            "phase"),
    MIGRATION_LAG_SECONDS(
            "tepui_migration_lag_seconds",
            "How far a migrating table is behind its source, before the cutover. +Inf while that is unknown.",
            "table"),
    MIGRATION_REVERSE_LAG_SECONDS(
            "tepui_migration_reverse_lag_seconds",
            "How far the source is behind the table during reverse replication. +Inf while that is unknown.",
            "table"),
    MIGRATION_ITEMS_COPIED("tepui_migration_items_copied", "Items of a migration's initial copy so far.", "table"),
    MIGRATION_CHANGES_APPLIED(
            "tepui_migration_changes_applied",
            "Changes that a migration has applied from the source's stream.",
            "table"),
    MIGRATION_VERIFICATION_DIFFERENCES(
            "tepui_migration_verification_differences",
            "Items that differed from the source in a migration's last verification, and were repaired.",
            "table"),
    MIGRATION_PROBLEM(
            "tepui_migration_problem",
            "1 while a migration has a problem. The reason is that of status.migration.problem.",
            "table",
            "reason"),
    MIGRATION_SOURCE_STILL_WRITTEN(
            "tepui_migration_source_still_written",
            "1 if writes to the source delay a cutover, or if another client has written to the source after the"
                    + " cutover and within the last five minutes; otherwise 0.",
            "table"),
    TASK_LAST_SUCCESS_AGE_SECONDS(
            "tepui_background_task_last_success_age_seconds",
            "Time since a background task last succeeded, or since it started if it has not succeeded yet."
                    + " A run that finds nothing to do is a success.",
            "task"),
    TASK_MAX_SUCCESS_AGE_SECONDS(
            "tepui_background_task_max_success_age_seconds",
            "Time without a success after which a background task counts as stalled: its period plus ten"
                    + " minutes. Grows by up to a day during one run of a long-running task.",
            "task"),
    TASK_FAILURES(
            "tepui_background_task_failures_total",
            "Failed runs of a background task. The kind is \"expected\", as for a leader change or a"
                    + " timeout, or \"unexpected\".",
            "task",
            "kind"),
    BUILD("tepui_build_info", "Always 1. The label contains the release version of the storage node.", "version");

    private final String id;
    private final String help;
    private final String[] labels;

    Metric(String id, String help, String... labels) {
        this.id = id;
        this.help = help;
        this.labels = labels;
    }

    /** The name that Prometheus shows. */
    public String id() {
        return id;
    }

    /** The help text, which is also the description in {@code docs/reference/metrics.md}. */
    public String help() {
        return help;
    }

    /** Names of its labels, possibly none. */
    public String[] labels() {
        return labels.clone();
    }
}
