# Input of ConditionReferenceTest: where the operator sets each reason, and what the user should do about it.
# The meaning of a reason is the Javadoc of its constant in ConditionReason. Run `make docs` after a change.
reasons:
  Active:
    Table: Ready=True, IndexesActive=True, ACK.ResourceSynced=True
    GlobalTable: Ready=True, ACK.ResourceSynced=True
    action: None.
  Creating:
    Table: >-
      Ready=False, Reconciling=True, IndexesActive=False|Unknown, MigrationSynced=Unknown,
      ACK.ResourceSynced=False|Unknown
    GlobalTable: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Wait. If the reason persists, read the message.
    see: tables.md
  Updating:
    StoragePool: Reconciling=True, ObjectStoreReachable=False, TLSReady=False, RegionsReachable=Unknown, AWSAccessRestricted=False
    Table: Reconciling=True, StreamSinksDelivering=Unknown, ReplicasSynced=Unknown, ACK.ResourceSynced=False
    GlobalTable: ReplicasSynced=Unknown
    action: Wait. If a rolling restart does not progress, check the pods in the message and the maintenance window.
    see: pools.md#rolling-restarts
  Backfilling:
    Table: Reconciling=True, IndexesActive=False, ACK.ResourceSynced=False
    action: Wait; the message reports the progress. If it reports a lack of vector memory, add memory to the pool.
    see: tables.md#global-secondary-indexes
  Deleting:
    Table: Ready=False, Reconciling=True, IndexesActive=False, ACK.ResourceSynced=False
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Wait. If the deletion waits for the object store or another region, the message explains how to skip that.
    see: tables.md#deletion-and-retention
  PoolNotShared:
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Ask the pool's owner for the change that the message names.
    see: shared-pools.md
  PoolNotFound:
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Create the StoragePool, or correct `spec.poolRef`.
    see: pools.md#pool-creation
  PoolNotReady:
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Check the conditions of the StoragePool. A default pool appears within seconds.
    see: failures.md#first-steps
  PoolUnreachable:
    StoragePool: Ready=Unknown, Reconciling=True
    Table: >-
      Ready=False|Unknown, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown,
      ACK.ResourceSynced=False|Unknown
    Backup: Ready=False|Unknown, Reconciling=True, ACK.ResourceSynced=False
    action: Check the pool's pods, and that network policies allow the operator to reach them.
    see: failures.md#first-steps
  NameInUse:
    Table: >-
      Ready=False, Stalled=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=False,
      ACK.Terminal=True
    GlobalTable: Ready=False, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    BackupSchedule: BackupsVerified=False
    action: Delete one of the two resources, or use another name.
    see: tables.md#resource-renaming
  Rejected:
    Table: >-
      Ready=False, Reconciling=True, Stalled=True, IndexesActive=Unknown, MigrationSynced=False|Unknown,
      RestoredInPlace=False, ACK.ResourceSynced=False|Unknown, ACK.Terminal=True
    Backup: Ready=False, Reconciling=True, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    action: Correct the spec as the message describes.
    see: tables.md
  ReplicasSaid:
    GlobalTable: Ready=False, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    action: Remove `spec.tableReplicas` from the Table, or delete the GlobalTable.
    see: tables.md#globaltable
  DeletionProtected:
    Table: Stalled=True, ACK.ResourceSynced=False
    action: To delete the table, set `spec.deletionProtectionEnabled` to `false`. To keep it, retain it first.
    see: tables.md#deletion-and-retention
  UnknownDeletionPolicy:
    StoragePool: Stalled=True
    Table: Stalled=True, ACK.ResourceSynced=False
    Backup: Stalled=True, ACK.ResourceSynced=False
    action: Set the annotation to `retain` or `delete`, or remove it.
    see: tables.md#deletion-and-retention
  UndoUnavailable:
    Table: Stalled=True, ACK.ResourceSynced=False
    Backup: Stalled=True, ACK.ResourceSynced=False
    action: Finish the upgrade of the pool. To delete the data permanently now, set the deletion policy to `delete`.
    see: tables.md#deletion-and-retention
  DrainingSinks:
    Table: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Wait, or repair the receiver. To discard the changes of a sink, remove it from `spec.streamSinks`.
    see: streams.md#deleted-tables
  UndoBlocked:
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Remove the cause in the message. To start empty, purge the kept table.
    see: tables.md#undoing-a-deletion
  DeletionPending:
    Table: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Wait. To delete the table and its items, also delete the other Table resource with this `tableName`.
    see: tables.md#resource-renaming
  TablesRemain:
    StoragePool: Stalled=True
    action: Delete the tables in the message.
    see: pools.md#pool-deletion
  ProtectionUnavailable:
    Table: >-
      Ready=False, Stalled=True, IndexesActive=Unknown, MigrationSynced=False, ACK.ResourceSynced=False,
      ACK.Terminal=True
    GlobalTable: Ready=False, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    action: Change the StoragePool as the message describes, or remove the setting from the Table.
    see: tables.md#missing-protection
  ProtectionPending:
    Table: >-
      Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=False|Unknown
    GlobalTable: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Wait. If the message names another region, apply the Table there too.
    see: tables.md#missing-protection
  FieldWithoutEffect:
    Table: ACK.Advisory=True
    action: Remove the field, or meet the requirement in the message.
    see: tables.md#fields-without-effect
  ResourcePolicy:
    Table: ACK.Advisory=True
    action: Check the policy, and correct it if the effect is unintended.
    see: policies.md#policy-validation
  IndexesUnlisted:
    Table: ACK.Advisory=True
    action: List the indexes in the spec, or set the field to `[]` to delete them.
    see: tables.md#absent-fields-and-empty-lists
  UnusedAttributeDefinition:
    Table: ACK.Advisory=True
    action: Remove the entry from `spec.attributeDefinitions`. It is ignored.
  Starting:
    StoragePool: Ready=False, Reconciling=True
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Wait. If the reason persists, fix the pods or pending PVCs in the message.
    see: failures.md#first-steps
  Forming:
    StoragePool: Ready=False, Reconciling=True
    action: Wait. If the reason persists, check the operator's log.
    see: pools.md#pool-creation
  Serving:
    StoragePool: Ready=True, HighlyAvailable=True
    action: None.
  Scaling:
    StoragePool: Reconciling=True
    action: Wait; `status.scaling` reports the progress.
    see: pools.md#scaling
  FollowingLoad:
    StoragePool: Autoscaling=True
    action: None.
    see: pools.md#autoscaling
  ScaledOut:
    StoragePool: Autoscaling=True
    action: None.
    see: pools.md#autoscaling
  ScaledIn:
    StoragePool: Autoscaling=True
    action: None.
    see: pools.md#autoscaling
  CellsApplied:
    StoragePool: Autoscaling=False
    action: Remove `spec.cells` from the manifest, or set the annotation that the message names.
    see: pools.md#autoscaling
  MembersPending:
    StoragePool: GrowthBlocked=True
    action: Add nodes, quota or storage, as the message reports. The pool keeps serving.
    see: pools.md#self-managed-pools
  LimitReached:
    StoragePool: GrowthBlocked=True
    action: Raise the limit that the message names.
    see: pools.md#self-managed-pools
  ExpansionStuck:
    StoragePool: GrowthBlocked=True
    action: Check the capacity of the storage back end. The pool adds cells meanwhile.
    see: pools.md#self-managed-pools
  LoadUnknown:
    StoragePool: Autoscaling=Unknown
    action: Wait.
    see: pools.md#autoscaling
  ExpandingVolumes:
    StoragePool: Reconciling=True
    action: Wait. If the reason persists, check the events of the PVCs in the message.
    see: disks.md#volume-expansion
  ExpansionRefused:
    StoragePool: Stalled=True, GrowthBlocked=True
    action: Check that the storage class allows volume expansion and that the namespace has enough quota.
    see: disks.md#volume-expansion
  ChangingMembers:
    StoragePool: Reconciling=True
    action: Wait, or resolve what the message names. To cancel, revert the change.
    see: pools.md#zone-and-volume-changes
  ChangeBlocked:
    StoragePool: Stalled=True
    action: Follow the message, or revert the change.
    see: pools.md#zone-and-volume-changes
  VolumesAlmostFull:
    StoragePool: StorageLow=True
    action: Increase `spec.storage.size`, or delete items. If the message names other data, free space on that disk.
    see: disks.md#low-and-full-disks
  DiskStalled:
    StoragePool: StorageUnresponsive=True
    action: Check the events of the member's PVC and node.
    see: disks.md#slow-and-stalled-disks
  DiskSlow:
    StoragePool: StorageUnresponsive=True
    action: Check the IOPS and throughput limits of the volume, and the other workloads on its node.
    see: disks.md#slow-and-stalled-disks
  BlockCacheTooSmall:
    StoragePool: MemoryLow=True
    action: Set the memory or the cells that the message names.
    see: sizing.md#data-per-member
  SingleCopy:
    StoragePool: HighlyAvailable=False
    Table: HighlyAvailable=False
    action: None for development. Use three zones in production.
    see: pools.md#high-availability
  SharedNode:
    StoragePool: HighlyAvailable=False
    Table: HighlyAvailable=False
    action: Spread the members over different nodes.
    see: pools.md#high-availability
  RepeatedDamage:
    StoragePool: StorageFailing=True
    action: Replace the volume.
    see: integrity.md#failing-disks
  RepairingDamage:
    StoragePool: DataDamaged=True, DataVerified=False
    action: Wait.
    see: integrity.md#damage-and-repair
  RepairBlocked:
    StoragePool: DataDamaged=True, DataVerified=False
    action: Remove the obstacle that the message reports. Delete no volume.
    see: integrity.md#damage-and-repair
  NoOtherCopy:
    StoragePool: DataDamaged=True, DataVerified=False
    Table: DataDamaged=True
    action: Restore the affected tables.
    see: integrity.md#damage-without-another-copy
  DivergedWithoutMajority:
    StoragePool: DataDamaged=True, DataVerified=False
    action: Keep all volumes, report the bug, and restore the affected tables.
    see: integrity.md#divergence-without-a-majority
  VerificationOverdue:
    StoragePool: DataVerified=False
    action: Remove the obstacle that the message reports, or lengthen the interval.
    see: integrity.md#verification
  Reachable:
    StoragePool: ObjectStoreReachable=True, RegionsReachable=True
    action: None, unless the message asks you to copy a new CA certificate to the other regions.
  ObjectStoreFailing:
    StoragePool: ObjectStoreReachable=False
    action: Correct the address, credentials or permissions of the object store.
    see: object-store.md#health-check-and-troubleshooting
  EncryptionKeyMissing:
    StoragePool: BackupsReadable=False
    action: Add the key to the Secret of `spec.encryption`.
    see: total-loss.md#missing-encryption-key
  SearchingForPredecessor:
    StoragePool: TablesRecovered=False
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    action: Wait. If the reason persists, check the conditions `ObjectStoreReachable` and `BackupsReadable`.
    see: total-loss.md#tables-that-are-held-back
  PredecessorActive:
    StoragePool: TablesRecovered=False
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    action: >-
      Wait. If you are sure that the earlier pool has stopped, add its ID to `spec.objectStore.recovery.lostPools`.
    see: total-loss.md#declaring-a-pool-dead
  HeldForRecovery:
    StoragePool: TablesRecovered=False
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    action: Set the recovery policy to `Restore` to recover the table, or to `Skip` to start empty.
    see: total-loss.md#tables-that-are-held-back
  CreatedBeforeRecovery:
    Table: TablesRecovered=False, Stalled=True
    action: Set the recovery policy to `Restore` to recover the table, or to `Skip` to keep it.
    see: total-loss.md#tables-that-were-applied-before-their-pool
  WrittenBeforeRecovery:
    Table: TablesRecovered=False, Stalled=True
    action: Restore the table in place, or set its recovery policy to `Skip` to keep its items.
    see: total-loss.md#tables-that-were-applied-before-their-pool
  PeerIncomplete:
    StoragePool: RegionsReachable=False
    action: Add the endpoint to `spec.peers`, or copy the peer's CA certificate into its Secret.
    see: global-tables.md#multi-region-setup
  RegionUnreachable:
    StoragePool: RegionsReachable=False
    action: Check the network, the certificates and the clocks of both regions.
    see: failures.md#network-partition-between-regions
  FilesEncrypted:
    StoragePool: EncryptedAtRest=True
    action: None.
    see: encryption.md#key-rotation
  EncryptingFiles:
    StoragePool: EncryptedAtRest=False
    action: Wait.
    see: encryption.md
  KeysUnusable:
    StoragePool: EncryptedAtRest=False
    action: Correct the Secret of `spec.encryption`, or the access to Vault or KMS.
    see: encryption.md#missing-keys
  Encrypted:
    StoragePool: TLSReady=True
    action: None.
    see: tls.md
  CertificateFailing:
    StoragePool: TLSReady=False
    action: Create, correct or renew the certificate in the message.
    see: tls.md#certificate-rotation
  StrangersRefused:
    StoragePool: AuthenticationRequired=True
    action: None.
    see: pools.md#authentication-modes
  StrangersPass:
    StoragePool: AuthenticationRequired=False
    action: Give the listed clients credentials and permissions, then set `spec.authentication` to `Required`.
    see: security.md#migration-to-required-authentication
  VolumesKept:
    StoragePool: VolumesProtected=True
    action: None.
  VolumesNotKept:
    StoragePool: VolumesProtected=False
    action: >-
      Allow the operator to get, list and patch PersistentVolumes, or use a storage class with the reclaim policy
      `Retain`. Replace a member whose PersistentVolume is being deleted.
    see: pools.md#kept-volumes
  Unrestricted:
    StoragePool: AWSAccessRestricted=False
    action: Replace `*` in the fields that the message names with what your jobs use, or remove the fields.
    see: migration.md#restricting-sources
  Restricted:
    StoragePool: AWSAccessRestricted=True
    action: None.
  NobodyLooks:
    StoragePool: AuthenticationRequired=False
    action: To secure the pool, set `spec.authentication` to `Observe`, and later to `Required`.
    see: security.md#migration-to-required-authentication
  MembersDiffer:
    StoragePool: AuthenticationRequired=False
    action: Wait. If the reason persists, check that all members are running.
    see: pools.md#authentication-modes
  MembersUnreachable:
    StoragePool: DataVerified=Unknown, ObjectStoreReachable=Unknown, TLSReady=Unknown, AuthenticationRequired=Unknown, EncryptedAtRest=Unknown, AWSAccessRestricted=Unknown
    action: Check the pods of the members in the message.
    see: pools.md#conditions
  SecretUnusable:
    StoragePool: CredentialsInvalid=True
    Table: CredentialsInvalid=True
    action: Correct the Secret as the message describes.
    see: security.md#access-keys
  StorageQuotaReached:
    Table: QuotaExceeded=True
    action: Delete items or tables, or ask the pool's owner to raise the quota.
    see: shared-pools.md#quotas
  Degraded:
    StoragePool: Ready=True, HighlyAvailable=False
    action: Check the members in the message, unless a rolling restart or a node drain is in progress.
    see: failures.md#pod-node-and-zone-failures
  GroupsWithoutLeader:
    StoragePool: Ready=False, Reconciling=True
    action: >-
      An election takes seconds. If the reason persists, bring back the unavailable members and check the conditions
      `QuorumLost` and `PoisonEntry`.
    see: quorum-loss.md
  MembersNotReady:
    StoragePool: Ready=False|Unknown, Reconciling=True
    action: Wait while the members catch up or load vector indexes. The message has each member's reason.
    see: failures.md#first-steps
  ConfirmationRequired:
    StoragePool: QuorumLost=True
    action: >-
      Bring back a lost member if you can. Otherwise confirm the forced recovery, which may lose acknowledged writes.
    see: quorum-loss.md#assess-the-loss
  RecoveryConfirmed:
    StoragePool: QuorumLost=True
    action: Wait. If the reason persists, check the operator's log.
    see: quorum-loss.md#troubleshooting
  RecoveryImpossible:
    StoragePool: QuorumLost=True
    action: Bring back a lost member, or restore the tables from backups.
    see: quorum-loss.md#troubleshooting
  ForcedRecovery:
    StoragePool: Ready=False, Reconciling=True
    action: Wait.
    see: quorum-loss.md#wait-for-the-pool
  EntryNeedsDecision:
    StoragePool: PoisonEntry=True
    action: Upgrade the pool or give it more memory. Otherwise reject the entry with the command in the message.
    see: failures.md#poison-entries
  RejectingEntry:
    StoragePool: PoisonEntry=True
    action: Wait. If the reason persists, check the operator's log.
    see: failures.md#poison-entries
  RebuildingReplicas:
    StoragePool: PoisonEntry=True
    action: Wait.
    see: failures.md#poison-entries
  EntryBlocked:
    StoragePool: PoisonEntry=True
    action: Remove the obstacle that the message reports, such as a member that does not respond.
    see: failures.md#poison-entries
  IdentityMismatch:
    StoragePool: Ready=False, Stalled=True
    action: Reattach the volumes that belong to this pool. Delete the other volumes only if you do not need their data.
  DataLost:
    StoragePool: Ready=False, Stalled=True
    action: Reattach or restore the volumes, or recover from the object store.
    see: total-loss.md#loss-of-all-volumes-in-a-running-cluster
  EarlierDataFound:
    StoragePool: Ready=False, Stalled=True
    Table: Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    action: Apply the manifest of the earlier pool, or start empty as the message describes.
    see: pools.md#data-of-an-earlier-pool
  NoZones:
    action: None.
  ObjectConflict:
    StoragePool: Stalled=True
    action: Rename or delete the objects in the message, or give the pool another name.
  ObjectRefused:
    StoragePool: Stalled=True
    action: Correct the spec, or the permission, quota or policy in the message.
    see: pools.md#pod-and-service-templates
  UnsupportedRelease:
    StoragePool: Reconciling=True, Stalled=True
    action: Remove `spec.image`, or set it to the operator's release. Then wait for the maintenance window, if any.
    see: install.md#upgrade
  RestartingTogether:
    StoragePool: Reconciling=True
    action: Wait. If the pool does not become ready, check the pods in the message.
    see: install.md#upgrade
  PodsImpossible:
    StoragePool: Ready=False, Stalled=True
    action: Correct the fields or the Secret in the message.
  IndexBehind:
    Table: IndexesBehind=True
    action: Check whether the index is throttled or the pool is overloaded.
    see: monitoring.md#tepuichangeswait
  Delivering:
    Table: StreamSinksDelivering=True, ReplicasSynced=True
    GlobalTable: ReplicasSynced=True
    action: None.
  SinkFailing:
    Table: StreamSinksDelivering=False
    action: Repair the receiver, or correct the sink in the spec.
    see: streams.md#sink-monitoring
  SinkBehind:
    Table: StreamSinksDelivering=False
    action: Check the throughput of the receiver.
    see: streams.md#sink-monitoring
  Copying:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Wait; `status.migration` reports the progress.
    see: migration.md#initial-copy
  ReadOnly:
    Table: Ready=True
    action: Do not send writes to the table yet. Cut over when `MigrationSynced` is True.
    see: migration.md#cutover
  FollowingSource:
    Table: MigrationSynced=True
    action: To cut over, stop the writes to the source and set `spec.migration.primary` to `Target`.
    see: migration.md#cutover
  Draining:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Wait. If the reason persists, check that no client writes to the source.
    see: migration.md#cutover
  CutOver:
    Table: MigrationSynced=True
    action: Remove `spec.migration` when `status.migration.message` advises it, and you no longer need a rollback.
    see: migration.md#end-of-a-migration
  RollingBack:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Wait until the Table is ready, and then point your applications to the source.
    see: migration.md#rollback
  MigrationBehind:
    Table: MigrationSynced=False
    action: Check the load of the pool and the capacity of the source. Do not cut over yet.
    see: monitoring.md#tepuimigrationlags
  SourceStillWritten:
    Table: MigrationSynced=False
    action: Stop that client. Writes to the source after the cutover do not reach the table.
    see: monitoring.md#tepuimigrationsourcewritten
  LateChangesNotApplied:
    Table: MigrationSynced=False
    action: Check the items in `status.migration.problem`, and merge what is missing. Do not replay the writes.
    see: migration.md#late-changes
  MigrationEnding:
    Table: MigrationSynced=False, ACK.ResourceSynced=False
    action: Wait, and keep the source, its stream and the Secret.
    see: migration.md#end-of-a-migration
  SourceCredentialsMissing:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Wait a few seconds. If the reason persists, create or label the Secret in the message.
    see: migration.md#troubleshooting
  SourceAccessDenied:
    Table: Ready=False, Stalled=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Correct the Secret or the IAM policy; the migration resumes automatically.
    see: migration.md#iam-policy
  SourceThrottled:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Raise the capacity of the source, or stop other readers of its stream.
    see: migration.md#troubleshooting
  SourceUnreachable:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Check the endpoint, its certificate and the network policies.
    see: migration.md#troubleshooting
  SourceUnusable:
    Table: Ready=False, Stalled=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Fix the cause in the message; the migration resumes automatically.
    see: migration.md#troubleshooting
  MigrationFailing:
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: If the reason persists, read the message and check the StoragePool.
    see: monitoring.md#tepuimigrationstalled
  MigrationRemoved:
    Table: Ready=False, Stalled=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: Restore `spec.migration` to resume, or delete the Table.
    see: migration.md#troubleshooting
  RecoveryNeedsDecision:
    Table: Ready=False, Stalled=True, MigrationSynced=False, ACK.ResourceSynced=False
    action: >-
      To open the table as it is, remove `spec.migration`. To make it equal to the source, set `spec.migration.primary`
      to `Target` if it is not, and then to `Source`.
    see: migration.md#troubleshooting
  ReplicaRefused:
    Table: ReplicasSynced=False
    GlobalTable: ReplicasSynced=False
    action: Correct the table in the region that the message names.
    see: global-tables.md#differences-between-regions
  ReplicaBehind:
    Table: Stalled=True, ReplicasSynced=False, ACK.ResourceSynced=False
    GlobalTable: ReplicasSynced=False
    action: >-
      Check the pool's condition `RegionsReachable`. If a deletion is blocked, the message explains how to discard the
      unreplicated writes.
    see: monitoring.md#tepuiregionbehind
  ReplicaUnequal:
    Table: ReplicasSynced=False
    GlobalTable: ReplicasSynced=False
    action: Check `status.replicas` and the log of the catalogue's leader.
    see: monitoring.md#tepuiregionunequal
  WaitingForReplicas:
    Table: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Wait. To continue without the items of a region, remove it from `spec.tableReplicas`.
    see: global-tables.md#new-replicas
  Restoring:
    Table: Ready=False, Reconciling=True, RestoredInPlace=False, ACK.ResourceSynced=False
    action: Wait; `status.restoreSummary` or `status.restoreInPlace` reports the progress.
    see: backups.md#restore
  RestoreStalled:
    Table: Ready=False, Reconciling=True, RestoredInPlace=False, ACK.ResourceSynced=False
    action: Fix the cause in the message; the restore resumes automatically.
    see: backups.md#restore
  Restored:
    Table: RestoredInPlace=True
    action: None.
    see: backups.md#restore-in-place
  TableIDMismatch:
    Table: RestoredInPlace=False
    action: Remove `spec.restoreInPlace`. To restore the table, set its `tableID` to `status.tableID` instead.
    see: backups.md#restore-in-place
  RestoreFromIgnored:
    Table: ACK.Advisory=True
    action: To replace the items of an existing table, use `spec.restoreInPlace`.
    see: backups.md#restore-in-place
  RestoreSourceNotFound:
    Table: >-
      Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, RestoredInPlace=False,
      ACK.ResourceSynced=Unknown
    BackupSchedule: BackupsVerified=False
    action: Correct the source in the spec, or create the missing resource.
    see: backups.md#restore
  RestoreSourceNotReady:
    Table: >-
      Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, RestoredInPlace=False,
      ACK.ResourceSynced=Unknown
    action: Wait; the operator retries. If the reason persists, fix the cause in the message.
    see: backups.md#restore
  CloneNotAllowed:
    Table: >-
      Ready=False, Reconciling=True, IndexesActive=Unknown, MigrationSynced=Unknown, ACK.ResourceSynced=Unknown
    action: Check the source's name, and ask its owner to add this namespace to `allowClonesTo`.
    see: backups.md#clones
  Recoverable:
    Table: PointInTimeRecoveryAvailable=True
    action: None.
    see: backups.md#restore
  RecoveryStarting:
    Table: PointInTimeRecoveryAvailable=False
    action: Wait. If the pool has no `spec.objectStore`, configure one.
    see: object-store.md
  RecoveryBehind:
    Table: PointInTimeRecoveryAvailable=False
    action: Check the pool's condition `ObjectStoreReachable`.
    see: backups.md#object-store-outages
  Available:
    Backup: Ready=True, ACK.ResourceSynced=True
    action: None.
    see: backups.md#backup-resources
  TableNotFound:
    GlobalTable: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: Create the table. If the name is wrong, recreate the resource with the correct one.
  BackupFailing:
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    BackupSchedule: Ready=False
    action: Fix the cause in the message; the backup is retried automatically.
    see: backups.md#object-store-outages
  BackupDeleted:
    Backup: Ready=False, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    action: Delete the Backup resource.
    see: backups.md#backup-resources
  BackupFailed:
    Backup: Ready=False, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    action: Fix the cause in the message, create another backup, and delete this one.
    see: backups.md#on-demand-backups
  BackupDamaged:
    Backup: Ready=False, Stalled=True, ACK.ResourceSynced=False, ACK.Terminal=True
    action: Put the objects back, or create another backup and delete this one.
    see: backups.md#missing-objects
  Scheduled:
    BackupSchedule: Ready=True
    action: None.
    see: backups.md#backup-schedules
  InvalidSchedule:
    BackupSchedule: Ready=False, Stalled=True
    action: Correct `spec.schedule` or `spec.timeZone`.
    see: backups.md#backup-schedules
  Suspended:
    BackupSchedule: Ready=True
    action: To resume the schedule, set `spec.suspend` to `false`.
    see: backups.md#backup-schedules
  Verified:
    StoragePool: DataVerified=True
    BackupSchedule: BackupsVerified=True
    action: None.
    see: backups.md#backup-schedules
  Verifying:
    StoragePool: DataVerified=Unknown
    Table: Ready=False, Reconciling=True, MigrationSynced=False, ACK.ResourceSynced=False
    BackupSchedule: BackupsVerified=Unknown
    action: Wait for the verification.
    see: backups.md#backup-schedules
  VerificationFailed:
    Table: MigrationSynced=False
    BackupSchedule: BackupsVerified=False
    action: >-
      Do not rely on that backup. Check the object store, and create another backup. For a migration, change
      `spec.migration.verification` to verify again.
    see: monitoring.md#tepuibackupprooffails
  PausedByAnnotation:
    StoragePool: Paused=True
    Table: Paused=True
    Backup: Paused=True
    BackupSchedule: Paused=True
    action: To resume reconciliation, remove the annotation.
    see: pools.md#pausing-manual-reconciliation-and-hibernation
  Hibernated:
    StoragePool: Ready=False
    Backup: Ready=False, Reconciling=True, ACK.ResourceSynced=False
    action: To resume the pool, set `spec.hibernated` to `false`.
    see: pools.md#pausing-manual-reconciliation-and-hibernation
  ReconcileError:
    StoragePool: Ready=Unknown, Reconciling=True
    Table: Ready=Unknown, Reconciling=True, ACK.ResourceSynced=Unknown
    Backup: Ready=Unknown, Reconciling=True, ACK.ResourceSynced=False
    BackupSchedule: Ready=Unknown, Reconciling=True
    action: If the reason persists, fix the cause in the message. The operator's log has the details.
    see: pools.md#conditions
# Events that are not caused by a changed condition.
events:
  Adopted:
    type: Normal
    object: Table
    meaning: The resource adopted a table that already existed in the pool.
  ChangeFinished:
    type: Normal
    object: StoragePool
    meaning: A change of zones or volumes has ended, or has been reverted, and all members are ready.
  ChangeStarted:
    type: Normal
    object: StoragePool
    meaning: The operator has accepted a change of zones or volumes, or the replacement of a member.
  ClaimDeleted:
    type: Warning
    object: StoragePool
    meaning: >-
      The operator deleted the PVC and pod of a member whose volume was lost. The member is rebuilt from the other
      zones.
  ClaimDiscarded:
    type: Normal
    object: StoragePool
    meaning: The operator deleted the PVC of a replaced or removed member or of a stand-in, or one that never had a volume.
  DamageFound:
    type: Warning
    object: StoragePool
    meaning: A member found a damaged file, or its replica differed from the majority.
  DamageRepaired:
    type: Normal
    object: StoragePool
    meaning: A member no longer has that damage.
  DeletionUndone:
    type: Normal
    object: Table, Backup
    meaning: The resource brought back a kept table or backup.
  Evicted:
    type: Warning
    object: StoragePool, ConfigMap
    meaning: >-
      The pool deleted a kept table before the end of its undo period, to free disk space. A tenant gets the event on
      the ConfigMap that lists its kept tables.
  Kept:
    type: Normal
    object: Table, Backup
    meaning: The resource was deleted, and the pool keeps the table or backup for the undo period.
  PodStuck:
    type: Warning
    object: StoragePool
    meaning: The pod of a member that has left the pool cannot terminate, because its node does not respond.
  VolumesReattached:
    type: Normal
    object: StoragePool
    meaning: The operator gave a new StoragePool the kept volumes of the last pool with its name.
  Retained:
    type: Normal
    object: Table, Backup
    meaning: >-
      The resource was deleted, and the table or backup remains in the pool because the deletion policy is `retain`.
  RollbackStarted:
    type: Warning
    object: Table
    meaning: A migrated table rejects writes again, because `spec.migration.primary` has changed back to `Source`.
  ScaledIn:
    type: Normal
    object: StoragePool
    meaning: Autoscaling reduced the number of cells.
  ScaledOut:
    type: Normal
    object: StoragePool
    meaning: Autoscaling increased the number of cells.
  SecretUnusable:
    type: Warning
    object: Secret
    meaning: The Secret does not contain a usable client access key.
  TableWithoutResource:
    type: Warning
    object: StoragePool
    meaning: >-
      The pool has tables that no Table resource describes, so kubectl does not list them. The message names them and
      says how to adopt or delete them.
