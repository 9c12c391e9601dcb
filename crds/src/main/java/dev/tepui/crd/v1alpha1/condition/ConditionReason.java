package dev.tepui.crd.v1alpha1.condition;

/**
 * Reasons of conditions. Part of the API: a name never changes. The Javadoc of the constants appears in
 * docs/reference/conditions.md.
 */
public enum ConditionReason {
    /** The table serves requests, matches its spec, or has all its indexes or regions. */
    ACTIVE("Active"),
    /** The table, an index, a replica or the backup is being created. */
    CREATING("Creating"),
    /** A change is being applied, such as a rolling restart, a table update, or a new stream sink or replica. */
    UPDATING("Updating"),
    /** A global secondary index or a vector index is being backfilled with the existing items. */
    BACKFILLING("Backfilling"),
    /** The resource, or a part of it, is being deleted. */
    DELETING("Deleting"),
    /** The StoragePool that the resource refers to does not exist. */
    POOL_NOT_FOUND("PoolNotFound"),
    /** The pool is in another namespace, and has not admitted this one. */
    POOL_NOT_SHARED("PoolNotShared"),
    /** The pool is starting, is not ready, or runs a release that the operator does not support. */
    POOL_NOT_READY("PoolNotReady"),
    /** The pool has no quorum, or the operator cannot reach it. In the second case, clients may still be served. */
    POOL_UNREACHABLE("PoolUnreachable"),
    /** Another resource already manages a table of this name, or already specifies its regions. */
    NAME_IN_USE("NameInUse"),
    /** The pool rejected the request as invalid; the message is DynamoDB's error text. */
    REJECTED("Rejected"),
    /**
     * The replicas are specified twice: a GlobalTable lists regions for a Table that already has its own
     * {@code spec.tableReplicas}. Those of the Table apply.
     */
    REPLICAS_SAID("ReplicasSaid"),
    /** The table cannot be deleted, because deletion protection is enabled. */
    DELETION_PROTECTED("DeletionProtected"),
    /** The deletion is blocked, because the annotation {@code deletion-policy} has an unknown value. */
    UNKNOWN_DELETION_POLICY("UnknownDeletionPolicy"),
    /** The deletion waits, because the pool cannot keep the data for the undo period until it is upgraded. */
    UNDO_UNAVAILABLE("UndoUnavailable"),
    /** The deleted table no longer serves, and its stream sinks are delivering their last changes. */
    DRAINING_SINKS("DrainingSinks"),
    /** The resource would bring back a deleted table or backup, but the pool cannot return it. */
    UNDO_BLOCKED("UndoBlocked"),
    /** Deletion is delayed, because another Table resource may adopt the table or is about to. */
    DELETION_PENDING("DeletionPending"),
    /** The pool cannot be deleted, because it still holds tables or cannot list them. */
    TABLES_REMAIN("TablesRemain"),
    /**
     * The Table asks for point-in-time recovery, replicas, encryption or a policy that its pool cannot provide. A new
     * table is not created, and an existing one keeps serving.
     */
    PROTECTION_UNAVAILABLE("ProtectionUnavailable"),
    /**
     * The Table asks for point-in-time recovery, replicas, encryption or a policy that its pool or another region does
     * not provide yet. An existing table keeps serving.
     */
    PROTECTION_PENDING("ProtectionPending"),
    /** An accepted field has no effect, or none yet; the message names it. */
    FIELD_WITHOUT_EFFECT("FieldWithoutEffect"),
    /** A resource policy might not have the intended effect; the message gives the reason. */
    RESOURCE_POLICY("ResourcePolicy"),
    /** The table has global secondary indexes or vector indexes, but its spec omits the field for them. */
    INDEXES_UNLISTED("IndexesUnlisted"),
    /** An attribute definition is used by no key. */
    UNUSED_ATTRIBUTE_DEFINITION("UnusedAttributeDefinition"),
    /** Objects of the pool are being created, members are starting, or a migration is starting. */
    STARTING("Starting"),
    /** All members respond, and the operator is bootstrapping the pool. */
    FORMING("Forming"),
    /** All members are ready, and all replication groups have a leader. */
    SERVING("Serving"),
    /** Members run a release before the previous one. The operator manages no tables until the pool is upgraded. */
    UNSUPPORTED_RELEASE("UnsupportedRelease"),
    /** All members restart together to upgrade from an unsupported release. The pool serves no requests meanwhile. */
    RESTARTING_TOGETHER("RestartingTogether"),
    /** The pool is adding or removing members, or rebalancing replication groups between them. */
    SCALING("Scaling"),
    /** Autoscaling is active and has not changed the number of cells yet. */
    FOLLOWING_LOAD("FollowingLoad"),
    /** Autoscaling has added cells; the message gives the reason. */
    SCALED_OUT("ScaledOut"),
    /** Autoscaling has removed cells; the message gives the reason. */
    SCALED_IN("ScaledIn"),
    /**
     * A manifest applies {@code spec.cells}, or a user has scaled a self-managed pool, so autoscaling cannot change it.
     */
    CELLS_APPLIED("CellsApplied"),
    /** The members do not report their load, because they have just started. */
    LOAD_UNKNOWN("LoadUnknown"),
    /** The pool's volumes are being expanded. */
    EXPANDING_VOLUMES("ExpandingVolumes"),
    /** The Kubernetes API rejected the volume expansion; the message gives the reason. */
    EXPANSION_REFUSED("ExpansionRefused"),
    /** The storage back end has not expanded a volume for ten minutes. */
    EXPANSION_STUCK("ExpansionStuck"),
    /** The members of a new cell or zone cannot start; the message gives the reason. */
    MEMBERS_PENDING("MembersPending"),
    /** The pool needs more cells than its bounds or the cluster's nodes allow. */
    LIMIT_REACHED("LimitReached"),
    /** The pool is changing its zones or replacing a member. */
    CHANGING_MEMBERS("ChangingMembers"),
    /** A change of zones or volumes needs a confirmation or a correction. The pool keeps serving. */
    CHANGE_BLOCKED("ChangeBlocked"),
    /** Volumes are almost full. A group without space on a majority of its members rejects new data. */
    VOLUMES_ALMOST_FULL("VolumesAlmostFull"),
    /** A read or sync on the disk of a member has been waiting for three seconds or longer. */
    DISK_STALLED("DiskStalled"),
    /** Reads and syncs on the disk of a member have recently taken 100 ms or longer. */
    DISK_SLOW("DiskSlow"),
    /** The index and filter blocks of a member's data do not fit its block cache. */
    BLOCK_CACHE_TOO_SMALL("BlockCacheTooSmall"),
    /** The pool has one zone, and so one copy of its data. */
    SINGLE_COPY("SingleCopy"),
    /** So many members of a cell run on one node that the others have no quorum without them. */
    SHARED_NODE("SharedNode"),
    /** The volume of a member has been damaged repeatedly. */
    REPEATED_DAMAGE("RepeatedDamage"),
    /** A member is replacing damaged data with a copy from the other members. */
    REPAIRING_DAMAGE("RepairingDamage"),
    /** A member cannot safely repair damaged data now, and keeps what it has. */
    REPAIR_BLOCKED("RepairBlocked"),
    /** Data is damaged, and the pool has no other copy of it. */
    NO_OTHER_COPY("NoOtherCopy"),
    /** The replicas of a group differ and no majority of them agrees, so none is repaired. */
    DIVERGED_WITHOUT_MAJORITY("DivergedWithoutMajority"),
    /** A volume or a replication group has not been verified within the verification interval. */
    VERIFICATION_OVERDUE("VerificationOverdue"),
    /** The object store, or the pools of all other regions, respond. */
    REACHABLE("Reachable"),
    /** A member cannot read or write the object store; the message gives the reason and the remedy. */
    OBJECT_STORE_FAILING("ObjectStoreFailing"),
    /** Objects in the object store are encrypted with a key that the pool lacks; the message names it. */
    ENCRYPTION_KEY_MISSING("EncryptionKeyMissing"),
    /** A new pool has not read the object store yet, so it does not know whether it has a predecessor. */
    SEARCHING_FOR_PREDECESSOR("SearchingForPredecessor"),
    /** An earlier pool has written to the object store recently, and may still be serving. */
    PREDECESSOR_ACTIVE("PredecessorActive"),
    /** The table existed before, so it is not created empty; the message lists the choices. */
    HELD_FOR_RECOVERY("HeldForRecovery"),
    /**
     * The table was created empty before the pool found a predecessor that had it. It serves without the predecessor's
     * items.
     */
    CREATED_BEFORE_RECOVERY("CreatedBeforeRecovery"),
    /** A table that was created before its recovery has been written to, so it is not restored automatically. */
    WRITTEN_BEFORE_RECOVERY("WrittenBeforeRecovery"),
    /** The configuration of another region's peer is incomplete; the message names what is missing. */
    PEER_INCOMPLETE("PeerIncomplete"),
    /**
     * The pool of another region does not respond, or responds incorrectly; the message names the region and the
     * reason.
     */
    REGION_UNREACHABLE("RegionUnreachable"),
    /** No file holds plaintext data; the message lists the keys that are needed. */
    FILES_ENCRYPTED("FilesEncrypted"),
    /** Existing files are being encrypted; the message reports the progress. */
    ENCRYPTING_FILES("EncryptingFiles"),
    /** The pool's keys are unusable; the message gives the reason. The members continue with their previous keys. */
    KEYS_UNUSABLE("KeysUnusable"),
    /** Applications can use TLS; members and the operator use only TLS. */
    ENCRYPTED("Encrypted"),
    /** A certificate is missing, unusable or expires soon; the message names it and gives the remedy. */
    CERTIFICATE_FAILING("CertificateFailing"),
    /** The authentication mode is {@code Required}: unauthenticated and unauthorized requests are rejected. */
    STRANGERS_REFUSED("StrangersRefused"),
    /**
     * The authentication mode is {@code Observe}: every client that reaches the pool has full access, and
     * {@code status.access.refused} lists the clients that {@code Required} would reject.
     */
    STRANGERS_PASS("StrangersPass"),
    /** Users of the pool can access every table or bucket that the members' AWS identity can, if they have one. */
    UNRESTRICTED("Unrestricted"),
    /** All members use their AWS identity only for the tables and buckets that the pool's spec lists. */
    RESTRICTED("Restricted"),
    /**
     * The authentication mode is {@code None}: every client that reaches the pool has full access, and the pool does
     * not check or list clients.
     */
    NOBODY_LOOKS("NobodyLooks"),
    /** Not all members have applied the current {@code spec.authentication} yet. */
    MEMBERS_DIFFER("MembersDiffer"),
    /** A member does not respond to the operator, so a condition about all members cannot be confirmed. */
    MEMBERS_UNREACHABLE("MembersUnreachable"),
    /**
     * A Secret with a client access key or external credentials is unusable, or the operator cannot create the Secret
     * of a function sink; the message names it and gives the reason.
     */
    SECRET_UNUSABLE("SecretUnusable"),
    /** The namespace has reached its storage quota in a shared pool, so writes that add data fail. */
    STORAGE_QUOTA_REACHED("StorageQuotaReached"),
    /** The pool serves all requests, but some members are unavailable, so it has less redundancy. */
    DEGRADED("Degraded"),
    /**
     * The catalogue or some replication groups have no leader. Writes and strongly consistent reads fail in those
     * groups.
     */
    GROUPS_WITHOUT_LEADER("GroupsWithoutLeader"),
    /** All replication groups have a leader, but no member is ready, or stalled disks prevent a quorum. */
    MEMBERS_NOT_READY("MembersNotReady"),
    /** Quorum is lost. A forced recovery waits for an administrator's confirmation. */
    CONFIRMATION_REQUIRED("ConfirmationRequired"),
    /** Quorum is lost. A forced recovery has been confirmed, and the members have not started it yet. */
    RECOVERY_CONFIRMED("RecoveryConfirmed"),
    /** Quorum is lost, and a forced recovery cannot restore it. */
    RECOVERY_IMPOSSIBLE("RecoveryImpossible"),
    /** The members are carrying out a forced recovery. */
    FORCED_RECOVERY("ForcedRecovery"),
    /** No member has applied a poison entry, and an administrator can reject it. */
    ENTRY_NEEDS_DECISION("EntryNeedsDecision"),
    /** The rejection of a poison entry has been confirmed, and the members have not finished it yet. */
    REJECTING_ENTRY("RejectingEntry"),
    /** A member has applied a poison entry, and the stopped replicas are being rebuilt from it. */
    REBUILDING_REPLICAS("RebuildingReplicas"),
    /** The members can currently neither reject a poison entry nor rebuild the stopped replicas. */
    ENTRY_BLOCKED("EntryBlocked"),
    /** The members report a pool ID or zones that differ from those of this pool. */
    IDENTITY_MISMATCH("IdentityMismatch"),
    /**
     * The pool was bootstrapped earlier, but all members are now empty. Only the policy Restore bootstraps it again
     * automatically.
     */
    DATA_LOST("DataLost"),
    /** Volumes or Tables of an earlier pool exist, so the operator does not start an empty pool in its place. */
    EARLIER_DATA_FOUND("EarlierDataFound"),
    /** The PersistentVolumes have the reclaim policy Retain, so the deletion of their PVCs can be undone. */
    VOLUMES_KEPT("VolumesKept"),
    /** The operator cannot keep the PersistentVolumes, so they may be deleted together with their PVCs. */
    VOLUMES_NOT_KEPT("VolumesNotKept"),
    /** Reserved. The operator does not set this reason. */
    NO_ZONES("NoZones"),
    /** A Kubernetes object that the pool needs already exists and is not owned by the pool. */
    OBJECT_CONFLICT("ObjectConflict"),
    /**
     * The Kubernetes API rejected an object of the pool, for example because of permissions, a quota or an admission
     * policy; the message gives the reason.
     */
    OBJECT_REFUSED("ObjectRefused"),
    /**
     * Pods built from the spec could not run, so the operator keeps the existing pods and starts no new ones. The
     * message names the fields or the Secret.
     */
    PODS_IMPOSSIBLE("PodsImpossible"),
    /** An index lags more than a minute behind its table. */
    INDEX_BEHIND("IndexBehind"),
    /** Changes reach all stream sinks, or all regions, of the table. */
    DELIVERING("Delivering"),
    /** The receiver of a stream sink does not accept changes; the message gives the reason. */
    SINK_FAILING("SinkFailing"),
    /** A stream sink lags more than a minute behind its table. */
    SINK_BEHIND("SinkBehind"),
    /** The pool is copying the items of a migration's source. The table is incomplete and rejects writes. */
    COPYING("Copying"),
    /**
     * The table is a verified copy of its migration's source. It serves reads, and rejects writes until the cutover.
     */
    READ_ONLY("ReadOnly"),
    /** The table is verified, and is less than a minute behind its migration's source. */
    FOLLOWING_SOURCE("FollowingSource"),
    /** A cutover waits for the source's last changes. The table still rejects writes. */
    DRAINING("Draining"),
    /** The cutover is complete, and the table accepts writes. */
    CUT_OVER("CutOver"),
    /** The table rejects writes again, and the pool is writing its last changes to the source. */
    ROLLING_BACK("RollingBack"),
    /** The table is more than a minute behind its migration's source, or reverse replication is that far behind. */
    MIGRATION_BEHIND("MigrationBehind"),
    /** A client writes to the source of a migration although {@code primary} is {@code Target}. */
    SOURCE_STILL_WRITTEN("SourceStillWritten"),
    /** Writes from before the cutover arrived too late to be applied. The table's items may be newer. */
    LATE_CHANGES_NOT_APPLIED("LateChangesNotApplied"),
    /** The spec no longer has the migration, but late changes of its source can still arrive. The table is writable. */
    MIGRATION_ENDING("MigrationEnding"),
    /** The members have no credentials for the source of a migration. */
    SOURCE_CREDENTIALS_MISSING("SourceCredentialsMissing"),
    /** The source of a migration rejects the credentials, or denies an operation. */
    SOURCE_ACCESS_DENIED("SourceAccessDenied"),
    /** The source of a migration throttles the pool's requests. The pool retries with backoff. */
    SOURCE_THROTTLED("SourceThrottled"),
    /** The source of a migration does not respond. The pool retries with backoff. */
    SOURCE_UNREACHABLE("SourceUnreachable"),
    /**
     * The source of a migration, its stream, its export or one of its items is missing or does not fit the table.
     * {@code status.migration.problem.reason} has the exact cause.
     */
    SOURCE_UNUSABLE("SourceUnusable"),
    /** A migration cannot proceed for another reason, such as an unavailable replication group. The pool retries. */
    MIGRATION_FAILING("MigrationFailing"),
    /** The spec no longer has the migration, although the table was not cut over. The table stays read-only. */
    MIGRATION_REMOVED("MigrationRemoved"),
    /**
     * The table was restored or recovered during a migration, so it is unknown whether it or the source is correct. The
     * table stays read-only.
     */
    RECOVERY_NEEDS_DECISION("RecoveryNeedsDecision"),
    /** Another region rejects the table or one of its settings; the message gives the reason. */
    REPLICA_REFUSED("ReplicaRefused"),
    /**
     * Replication to another region lags by more than a minute. With {@code Stalled}, the deletion of the table waits
     * for an unreachable region that lacks acknowledged writes.
     */
    REPLICA_BEHIND("ReplicaBehind"),
    /**
     * For two days, anti-entropy has not confirmed that another region has identical items, so the regions may have
     * diverged.
     */
    REPLICA_UNEQUAL("ReplicaUnequal"),
    /** A new global table waits until the other regions have sent their items. It rejects requests until then. */
    WAITING_FOR_REPLICAS("WaitingForReplicas"),
    /** The table is being filled with the items of a backup, of another table or of an import. */
    RESTORING("Restoring"),
    /** The pool cannot load the items of a restore or an import, and retries; the message gives the reason. */
    RESTORE_STALLED("RestoreStalled"),
    /** The table serves the items that {@code restoreInPlace} asked for. */
    RESTORED("Restored"),
    /** {@code restoreInPlace} has no effect, because its {@code tableID} is not the table's current ID. */
    TABLE_ID_MISMATCH("TableIDMismatch"),
    /** {@code restoreFrom} was added or changed after the table was created, so it has no effect. */
    RESTORE_FROM_IGNORED("RestoreFromIgnored"),
    /** The source of a restore or of a backup verification does not exist or is ambiguous. */
    RESTORE_SOURCE_NOT_FOUND("RestoreSourceNotFound"),
    /** The restore cannot start yet, because its source or the pool is not ready. */
    RESTORE_SOURCE_NOT_READY("RestoreSourceNotReady"),
    /** The source of a clone does not exist, or its owner has not allowed this namespace to clone it. */
    CLONE_NOT_ALLOWED("CloneNotAllowed"),
    /** The table can be restored to any second between the two times in its status. */
    RECOVERABLE("Recoverable"),
    /** Point-in-time recovery (PITR) is enabled in the spec, but there is no recovery point yet. */
    RECOVERY_STARTING("RecoveryStarting"),
    /** Archiving is failing or lags by more than 15 minutes, so the table's latest changes cannot be restored. */
    RECOVERY_BEHIND("RecoveryBehind"),
    /** The table can be restored from the backup. */
    AVAILABLE("Available"),
    /** The table that the resource refers to does not exist. */
    TABLE_NOT_FOUND("TableNotFound"),
    /** The backup, or the latest backup of a schedule, cannot be created now; the message gives the reason. */
    BACKUP_FAILING("BackupFailing"),
    /** The backup was deleted through an SDK or with its pool, while the resource remained. */
    BACKUP_DELETED("BackupDeleted"),
    /** Objects of the backup are missing from the object store. */
    BACKUP_DAMAGED("BackupDamaged"),
    /** The pool cannot produce the table's state at the time of the request. */
    BACKUP_FAILED("BackupFailed"),
    /** Backups are created on schedule. */
    SCHEDULED("Scheduled"),
    /** The schedule or its time zone is invalid, or the schedule matches no date. */
    INVALID_SCHEDULE("InvalidSchedule"),
    /** The spec suspends the schedule, so no backups are created. */
    SUSPENDED("Suspended"),
    /** The newest backup was restored, with all of its items, or all data of a pool has been verified. */
    VERIFIED("Verified"),
    /**
     * The first verification of a pool's data or of a schedule's backups has not finished, or a table is being compared
     * with its migration's source.
     */
    VERIFYING("Verifying"),
    /**
     * A backup could not be restored, the restored table has a different number of items, or the verification of a
     * migration left differences unrepaired.
     */
    VERIFICATION_FAILED("VerificationFailed"),
    /** Reconciliation is paused, because the annotation {@code tepui.dev/paused} is true. */
    PAUSED_BY_ANNOTATION("PausedByAnnotation"),
    /** The pool is hibernated as its spec requests: its members are stopped and its data is kept. */
    HIBERNATED("Hibernated"),
    /**
     * Reconciliation failed, for example because the Kubernetes API is unreachable. The operator retries with backoff.
     */
    RECONCILE_ERROR("ReconcileError");

    private final String value;

    ConditionReason(String value) {
        this.value = value;
    }

    /** The text in {@code status.conditions[].reason}. */
    public String value() {
        return value;
    }
}
