package dev.tepui.crd.v1alpha1.condition;

/**
 * Types of conditions, in the order in which a status lists them. Part of the API: a name never changes. The Javadoc of
 * the constants appears in docs/reference/conditions.md.
 */
public enum ConditionType {
    /** Whether the resource can be used now. The first condition of every kind; kstatus reads it. */
    READY("Ready"),
    /** True while the operator is moving the resource towards its spec; absent otherwise, as kstatus expects. */
    RECONCILING("Reconciling"),
    /** True when the operator cannot proceed without manual intervention; absent otherwise, as kstatus expects. */
    STALLED("Stalled"),
    /** True while reconciliation of the resource is paused on request; absent otherwise. */
    PAUSED("Paused"),
    /** True while replication groups cannot elect a leader with the members that respond; absent otherwise. */
    QUORUM_LOST("QuorumLost"),
    /** True while members have stopped a replication group at a log entry that fails to apply; absent otherwise. */
    POISON_ENTRY("PoisonEntry"),
    /** True if the pool would keep serving after the loss of any one node. A Table shows only a lasting False. */
    HIGHLY_AVAILABLE("HighlyAvailable"),
    /** Whether the pool's volumes would outlive their PVCs and their namespace; absent if there is nothing to keep. */
    VOLUMES_PROTECTED("VolumesProtected"),
    /** True while the volume of a member is almost full; absent otherwise. */
    STORAGE_LOW("StorageLow"),
    /** True while a member has too little memory for the size of its data; absent otherwise. */
    MEMORY_LOW("MemoryLow"),
    /** True while a member reports that its disk is stalled or slow; absent otherwise. */
    STORAGE_UNRESPONSIVE("StorageUnresponsive"),
    /** True while the volume of a member counts as a failing disk; absent otherwise. */
    STORAGE_FAILING("StorageFailing"),
    /** True while data is known to be damaged, and on a Table only if the pool cannot repair it; absent otherwise. */
    DATA_DAMAGED("DataDamaged"),
    /** Whether all files and replicas have been verified on schedule, and no member reports damage. */
    DATA_VERIFIED("DataVerified"),
    /** Whether backups can be written; absent if the pool has no object store, and while no member reports it. */
    OBJECT_STORE_REACHABLE("ObjectStoreReachable"),
    /** False while backups in the object store need an encryption key that the pool lacks; absent otherwise. */
    BACKUPS_READABLE("BackupsReadable"),
    /**
     * False while the pool holds back tables of a predecessor, or does not know yet whether it has one, and while a
     * table serves without the items that it had there; absent otherwise.
     */
    TABLES_RECOVERED("TablesRecovered"),
    /** Whether traffic is encrypted and certificates are valid; absent if the pool's spec disables TLS. */
    TLS_READY("TLSReady"),
    /** Whether the pools of all other regions are configured and respond; absent if the pool's spec names none. */
    REGIONS_REACHABLE("RegionsReachable"),
    /** Whether clients must authenticate and are limited to their permissions. */
    AUTHENTICATION_REQUIRED("AuthenticationRequired"),
    /** Whether migrations, imports and exports can use the members' AWS identity only for listed tables and buckets. */
    AWS_ACCESS_RESTRICTED("AWSAccessRestricted"),
    /**
     * True while a Secret with a client access key, or with the credentials of a stream sink or a migration, is
     * unusable or cannot be generated; absent otherwise.
     */
    CREDENTIALS_INVALID("CredentialsInvalid"),
    /** Whether all files of the members are encrypted; absent if the pool's spec does not enable encryption. */
    ENCRYPTED_AT_REST("EncryptedAtRest"),
    /** Whether the pool's cells are autoscaled; absent if its spec does not enable autoscaling. */
    AUTOSCALING("Autoscaling"),
    /** True while a self-managed pool needs to grow and cannot; absent otherwise. */
    GROWTH_BLOCKED("GrowthBlocked"),
    /** Whether all global secondary indexes and vector indexes can be queried; absent when there are none. */
    INDEXES_ACTIVE("IndexesActive"),
    /** True while an index lags more than a minute behind its table; absent otherwise. */
    INDEXES_BEHIND("IndexesBehind"),
    /** True while the table's namespace has reached its storage quota in a shared pool; absent otherwise. */
    QUOTA_EXCEEDED("QuotaExceeded"),
    /** Whether changes reach all stream sinks; absent when there are none. */
    STREAM_SINKS_DELIVERING("StreamSinksDelivering"),
    /**
     * Whether the table is verified and follows the source of its migration, or has been cut over without a problem;
     * absent if it has no migration.
     */
    MIGRATION_SYNCED("MigrationSynced"),
    /**
     * Whether the table can be restored to a point in the last few minutes; absent if point-in-time recovery is off.
     */
    RECOVERY_AVAILABLE("PointInTimeRecoveryAvailable"),
    /** Whether the restore in place has happened; absent if none is requested or in progress. */
    RESTORED_IN_PLACE("RestoredInPlace"),
    /**
     * Whether all regions of a table replicate their changes to each other; absent if the table exists only in this
     * region.
     */
    REPLICAS_SYNCED("ReplicasSynced"),
    /**
     * Whether the newest backup of a schedule has been verified by restoring it; absent if verification is not enabled.
     */
    BACKUPS_VERIFIED("BackupsVerified"),
    /** Whether the resource in the pool matches its spec. The name is that of ACK. */
    RESOURCE_SYNCED("ACK.ResourceSynced"),
    /** True when the spec was rejected and a retry cannot succeed; absent otherwise. The name is that of ACK. */
    TERMINAL("ACK.Terminal"),
    /**
     * True when a part of the spec was accepted without effect; absent otherwise. The message lists all such parts, and
     * the reason is that of the first. The name is that of ACK.
     */
    ADVISORY("ACK.Advisory");

    /** The annotation that pauses the reconciliation of a resource while it is true. */
    public static final String PAUSED_ANNOTATION = "tepui.dev/paused";

    private final String value;

    ConditionType(String value) {
        this.value = value;
    }

    /** The text in {@code status.conditions[].type}. */
    public String value() {
        return value;
    }
}
