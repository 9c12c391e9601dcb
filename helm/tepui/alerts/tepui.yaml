# Prometheus alerting and recording rules. Each runbook_url is relative to the root of the repository; the chart prefixes
# it with the value prometheusRule.runbookBaseUrl.
groups:
  - name: tepui
    rules:
      - alert: TepuiGroupWithoutLeader
        expr: max by (namespace, tepui_dev_pool, group) (tepui_raft_has_leader) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ if eq $labels.group "-1" }}The catalogue{{ else }}Replication group {{ $labels.group }}{{ end }} of pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} has no leader
          description: >-
            {{ if eq $labels.group "-1" }}The pool's metadata, such as table definitions, cannot be
            changed.{{ else }}Writes and strongly consistent reads of the group's items fail.{{ end }} Check that a
            majority of the members is running and that they can reach each other.
          runbook_url: "docs/monitoring.md#tepuigroupwithoutleader"
      - alert: TepuiPoisonEntry
        expr: max by (namespace, tepui_dev_pool, group) (tepui_group_stopped) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ if eq $labels.group "-1" }}The catalogue{{ else }}Replication group {{ $labels.group }}{{ end }} of pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} has a poison entry
          description: >-
            At least one member has stopped the group, because a log entry repeatedly fails to apply. The pool's
            condition PoisonEntry reports what to do.
          runbook_url: "docs/monitoring.md#tepuipoisonentry"
      - alert: TepuiMemberNotReady
        expr: tepui_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.pod }} is not ready
          description: >-
            The member cannot serve all requests, so its replication groups may lose quorum if another zone fails. Its
            log shows what it is waiting for.
          runbook_url: "docs/monitoring.md#tepuimembernotready"
      - alert: TepuiMemberGone
        # Counts each member once, even if several releases scrape it.
        expr: |
          count by (namespace, tepui_dev_pool) (max by (namespace, tepui_dev_pool, pod, instance) (tepui_ready))
            < max by (namespace, tepui_dev_pool) (tepui_pool_members)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            Prometheus scrapes only {{ $value }} of the members of pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }}
          description: >-
            A pod is pending or deleted, or its zone is down. Its replication groups may lose quorum if another zone
            fails. Check the pods and their events.
          runbook_url: "docs/monitoring.md#tepuimembergone"
      - alert: TepuiPoolNotReady
        # The label namespace is the operator's namespace, and pool_namespace is the pool's.
        expr: min by (namespace, job, pool_namespace, pool) (tepui_operator_pool_ready) == 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} is not Ready
          description: >-
            The operator has reported this for 15 minutes. To see why, run kubectl -n {{ $labels.pool_namespace }}
            describe storagepool {{ $labels.pool }}.
          runbook_url: "docs/monitoring.md#tepuipoolnotready"
      - alert: TepuiDataLost
        expr: max by (namespace, job, pool_namespace, pool) (tepui_operator_pool_data_lost) == 1
        labels:
          severity: critical
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} has lost its data
          description: >-
            All its members are empty. Delete nothing, because the previous volumes may still exist. The pool's
            condition Ready reports what to do.
          runbook_url: "docs/monitoring.md#tepuidatalost"
      - alert: TepuiPoolOpen
        expr: max by (namespace, job, pool_namespace, pool) (tepui_operator_pool_open) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} admits unauthenticated clients
          description: >-
            Every client that reaches it can read and delete its tables. Set spec.authentication to Required.
          runbook_url: "docs/monitoring.md#tepuipoolopen"
      - alert: TepuiPoolChangeStuck
        expr: >-
          time() - max by (namespace, job, pool_namespace, pool)
          (tepui_operator_pool_change_progress_timestamp_seconds) > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A change of pool {{ $labels.pool_namespace }}/{{ $labels.pool }} is stuck
          description: >-
            A change of zones or volumes has made no progress for an hour. To see why, run kubectl -n
            {{ $labels.pool_namespace }} describe storagepool {{ $labels.pool }}.
          runbook_url: "docs/monitoring.md#tepuipoolchangestuck"
      - alert: TepuiPoolCannotGrow
        expr: max by (namespace, job, pool_namespace, pool, reason) (tepui_operator_pool_growth_blocked{reason!="LimitReached"})
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} cannot grow ({{ $labels.reason }})
          description: >-
            The cluster lacks nodes, quota or storage. The condition GrowthBlocked names the obstacle.
          runbook_url: "docs/monitoring.md#tepuipoolcannotgrow"
      - alert: TepuiPoolAtMaximum
        expr: max by (namespace, job, pool_namespace, pool) (tepui_operator_pool_growth_blocked{reason="LimitReached"})
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} needs more cells than it may have
          description: >-
            The condition GrowthBlocked names the limit to raise. Writes fail when the volumes are full.
          runbook_url: "docs/monitoring.md#tepuipoolatmaximum"
      # The slower of the last two days counts, so that one import does not fire the alert.
      - alert: TepuiPoolFullInAWeek
        expr: >-
          label_replace(label_replace(
            sum by (namespace, tepui_dev_pool) (max by (namespace, tepui_dev_pool, pod) (tepui_disk_own_bytes))
            + 7 * min_over_time((
              sum by (namespace, tepui_dev_pool) (max by (namespace, tepui_dev_pool, pod) (avg_over_time(tepui_disk_own_bytes[1h])))
              - sum by (namespace, tepui_dev_pool) (max by (namespace, tepui_dev_pool, pod) (avg_over_time(tepui_disk_own_bytes[1h] offset 1d)))
            )[26h:1h]),
          "pool_namespace", "$1", "namespace", "(.*)"), "pool", "$1", "tepui_dev_pool", "(.*)")
          > on (pool_namespace, pool) 0.85 * max by (pool_namespace, pool) (tepui_operator_pool_capacity_bytes)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} will reach its bounds within a week
          description: >-
            At the rate of the last two days, its data will fill the most cells and the largest volumes that its spec
            allows. kubectl tepui status shows what each table occupies.
          runbook_url: "docs/monitoring.md#tepuipoolfullinaweek"
      - alert: TepuiSingleCopy
        expr: max by (namespace, job, pool_namespace, pool) (tepui_operator_pool_copies) == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} has one copy of its data
          description: >-
            The loss of a node stops it, and the loss of a volume loses data. Give it three nodes and three zones.
          runbook_url: "docs/monitoring.md#tepuisinglecopy"
      - alert: TepuiNoObjectStore
        expr: >-
          max by (namespace, job, pool_namespace, pool) (tepui_operator_pool_object_store_configured) == 0
          and on (pool_namespace, pool) label_replace(label_replace(tepui_table_items > 0,
          "pool_namespace", "$1", "namespace", "(.*)"), "pool", "$1", "tepui_dev_pool", "(.*)")
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool_namespace }}/{{ $labels.pool }} has data but no object store
          description: >-
            Its tables can have neither backups nor point-in-time recovery. Set spec.objectStore.
          runbook_url: "docs/monitoring.md#tepuinoobjectstore"
      - alert: TepuiOperatorGone
        expr: absent(tepui_operator_build_info)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Prometheus scrapes no Tepui operator
          description: >-
            Pools keep serving, but tables cannot be created or changed, and repairs stop. Check the operator's pod and
            the scrape configuration.
          runbook_url: "docs/monitoring.md#tepuioperatorgone"
      - alert: TepuiReplicaLags
        expr: tepui_raft_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ if eq $labels.group "-1" }}The catalogue{{ else }}Replication group {{ $labels.group }}{{ end }} on
            member {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value }} Raft log entries behind
          description: >-
            The replica applies entries more slowly than they are committed. Unless the member has just restarted, check
            its disk and CPU.
          runbook_url: "docs/monitoring.md#tepuireplicalags"
      - alert: TepuiSlowFsync
        expr: |
          histogram_quantile(0.99, sum by (namespace, tepui_dev_pool, pod, le) (
            rate(tepui_raft_log_fsync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Raft log fsyncs on member {{ $labels.namespace }}/{{ $labels.pod }} are slow
          description: >-
            The 99th percentile is above 100 ms. Every write waits for an fsync on a majority of its replicas. Check the
            latency and the IOPS limit of the member's volume.
          runbook_url: "docs/monitoring.md#tepuislowfsync"
      - alert: TepuiSlowCommits
        expr: |
          histogram_quantile(0.99, sum by (namespace, tepui_dev_pool, pod, le) (
            rate(tepui_raft_commit_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Raft commits on member {{ $labels.namespace }}/{{ $labels.pod }} are slow
          description: >-
            The 99th percentile is above 500 ms in the replication groups that the member leads. Check fsync latency,
            write stalls, CPU throttling and the network between the zones.
          runbook_url: "docs/monitoring.md#tepuislowcommits"
      - alert: TepuiFrequentLeaderChanges
        # A rolling restart moves a group's leadership at most twice for each of its three voters.
        expr: |
          max by (namespace, tepui_dev_pool, group) (increase(tepui_raft_leader_changes_total[15m])) > 8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ if eq $labels.group "-1" }}The catalogue{{ else }}Replication group {{ $labels.group }}{{ end }} of pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} changes its leader frequently
          description: >-
            The leader changed more than 8 times in 15 minutes, and writes wait during each election. Check the members
            for restarts, CPU throttling, slow fsyncs and packet loss.
          runbook_url: "docs/monitoring.md#tepuifrequentleaderchanges"
      - alert: TepuiWriteStalls
        # The counter does not include a stall that is still in progress.
        expr: |
          rate(tepui_store_write_stall_seconds_total[5m]) > 0.1 or tepui_store_writes_stopped == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            RocksDB stalls writes on member {{ $labels.namespace }}/{{ $labels.pod }}
          description: >-
            Flushes or compactions are behind, so writes to the store wait more than 10% of the time. Check the
            throughput of the member's volume and its CPU usage.
          runbook_url: "docs/monitoring.md#tepuiwritestalls"
      - alert: TepuiDiskUnresponsive
        expr: max without (state) (tepui_disk_fault) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The disk of member {{ $labels.namespace }}/{{ $labels.pod }} is stalled or slow
          description: Members with faster disks take over if they have quorum. Check the volume and its node.
          runbook_url: "docs/monitoring.md#tepuidiskunresponsive"
      - alert: TepuiDamageFound
        expr: tepui_damage_age_seconds < 3600 or sum without (state) (tepui_damage_unrepaired) > 0
        labels:
          severity: warning
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.pod }} has found damaged data
          description: The pool's events report the damage and its repair. Check the member's disk.
          runbook_url: "docs/monitoring.md#tepuidamagefound"
      - alert: TepuiDamageUnrepaired
        expr: sum without (state) (tepui_damage_unrepaired{state!="Repairing"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: Member {{ $labels.namespace }}/{{ $labels.pod }} cannot repair damaged data
          description: The pool's condition DataDamaged reports what to do. Delete no volume.
          runbook_url: "docs/monitoring.md#tepuidamageunrepaired"
      - alert: TepuiReplicasDiverged
        expr: max by (namespace, tepui_dev_pool) (tepui_group_diverged) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Replicas in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} differ without a majority
          description: Reads can return different results. The pool's condition DataDamaged names the groups.
          runbook_url: "docs/monitoring.md#tepuireplicasdiverged"
      - alert: TepuiDiskFailing
        expr: tepui_disk_failing == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The disk of member {{ $labels.namespace }}/{{ $labels.pod }} is failing
          description: The volume has been damaged repeatedly. Replace it.
          runbook_url: "docs/monitoring.md#tepuidiskfailing"
      - alert: TepuiVerificationOverdue
        expr: >-
          max by (namespace, tepui_dev_pool) (tepui_scrub_age_seconds or tepui_comparison_age_seconds)
          > max by (namespace, tepui_dev_pool) (tepui_verification_interval_seconds)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The verification of pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is overdue
          description: Damage can go unnoticed. The pool's condition DataVerified reports the cause.
          runbook_url: "docs/monitoring.md#tepuiverificationoverdue"
      - alert: TepuiDiskFillsUp
        expr: tepui_disk_free_bytes < 0.15 * tepui_disk_total_bytes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            The volume of member {{ $labels.namespace }}/{{ $labels.pod }} has {{ $value | humanize1024 }}B of free
            space
          description: >-
            Less than 15% of the volume is free. Expand the volumes, unless kubectl tepui status reports that other
            data fills the disk.
          runbook_url: "docs/monitoring.md#tepuidiskfillsup"
      - alert: TepuiDiskAlmostFull
        expr: tepui_disk_low == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The volume of member {{ $labels.namespace }}/{{ $labels.pod }} is almost full
          description: >-
            A replication group rejects writes that add data if a majority of its members is low on space. The condition
            StorageLow reports whether to expand the volumes or to remove other data from the disk.
          runbook_url: "docs/monitoring.md#tepuidiskalmostfull"
      - alert: TepuiBlockCacheTooSmall
        expr: tepui_store_needed_memory_bytes and tepui_store_index_bytes > tepui_store_index_capacity_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Member {{ $labels.namespace }}/{{ $labels.pod }} needs {{ $value | humanize1024 }}B of memory for its data
          description: >-
            Its index and filter blocks do not fit the block cache, so reading an item takes several disk reads. Raise
            the memory, or add the cells that the pool's condition MemoryLow names.
          runbook_url: "docs/monitoring.md#tepuiblockcachetoosmall"
      - alert: TepuiVectorMemoryFillsUp
        expr: tepui_vector_memory_bytes > 0.8 * tepui_vector_memory_limit_bytes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Vector indexes on member {{ $labels.namespace }}/{{ $labels.pod }} use {{ $value | humanize1024 }}B of
            memory
          description: >-
            This is more than 80% of the limit, so the backfill of new vector indexes pauses. At 90%, writes that
            contain vectors are rejected. Add vector memory or cells.
          runbook_url: "docs/monitoring.md#tepuivectormemoryfillsup"
      - alert: TepuiVectorsDoNotFit
        expr: tepui_vector_indexes_missing > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Vector indexes do not fit into the memory of member {{ $labels.namespace }}/{{ $labels.pod }}
          description: >-
            Searches of these indexes are slow or fail, and writes that contain vectors are rejected. Add vector memory
            or cells.
          runbook_url: "docs/monitoring.md#tepuivectorsdonotfit"
      - alert: TepuiCertificateEnds
        expr: min by (namespace, tepui_dev_pool, use) (tepui_certificate_expiry_seconds) < 7 * 86400
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: >-
            The {{ $labels.use }} certificate of pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} expires in
            {{ $value | humanizeDuration }}
          description: >-
            The certificate has not been renewed, or the members cannot load the new one. TLS connections fail when it
            expires. Check the pool's condition TLSReady.
          runbook_url: "docs/monitoring.md#tepuicertificateends"
      - alert: TepuiTransactionsUnfinished
        expr: tepui_transaction_oldest_seconds > 30
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            A transaction on member {{ $labels.namespace }}/{{ $labels.pod }} has been unfinished for
            {{ $value | humanizeDuration }}
          description: >-
            Its items stay locked until the replication group of its first item has a leader. Check for groups without a
            leader.
          runbook_url: "docs/monitoring.md#tepuitransactionsunfinished"
      - alert: TepuiBackgroundTaskStalled
        expr: tepui_background_task_last_success_age_seconds > tepui_background_task_max_success_age_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            Background task {{ $labels.task }} on member {{ $labels.namespace }}/{{ $labels.pod }} has not succeeded for
            {{ $value | humanizeDuration }}
          description: The task hangs or keeps failing. Search the pod's log for task={{ $labels.task }}.
          runbook_url: "docs/monitoring.md#tepuibackgroundtaskstalled"
      - alert: TepuiExpiryLags
        expr: tepui_expiry_lag_seconds > 600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            TTL expiry on member {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value | humanizeDuration }} behind
          description: >-
            Expired items remain readable until they are deleted. Check whether spec.timeToLive of the StoragePool
            pauses the sweeps or limits their rate too much.
          runbook_url: "docs/monitoring.md#tepuiexpirylags"
      - alert: TepuiChangesWait
        expr: max by (namespace, tepui_dev_pool, table, kind, consumer) (tepui_change_delivery_oldest_seconds{kind!="region"}) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The {{ $labels.kind }} {{ $labels.consumer }} of table {{ $labels.table }} in pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is {{ $value | humanizeDuration }} behind
          description: >-
            Undelivered changes are retained and use disk space. For a sink, check status.streamSinks of the Table. For
            an index, check for replication groups without a leader.
          runbook_url: "docs/monitoring.md#tepuichangeswait"
      - alert: TepuiChangesLost
        # The second operand covers a counter that is above zero at its first scrape, which increase() ignores.
        expr: |
          sum by (namespace, tepui_dev_pool, table, kind, consumer) (
            increase(tepui_change_deliveries_dropped_total[15m]) > 0
              or tepui_change_deliveries_dropped_total unless last_over_time(tepui_change_deliveries_dropped_total[1h] offset 15m)
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            The {{ $labels.kind }} {{ $labels.consumer }} of table {{ $labels.table }} in pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} has dropped changes
          description: >-
            The changes reached the sink's maximum record age, or the sink was removed, before they were delivered.
            Resynchronize the receiver from the table.
          runbook_url: "docs/monitoring.md#tepuichangeslost"
      - alert: TepuiRegionUnreachable
        # Not every member sends to every region, so one member that reaches the region is enough.
        expr: max by (namespace, tepui_dev_pool, region) (tepui_region_reachable) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} cannot reach region {{ $labels.region }}
          description: >-
            Both regions keep serving, and replication resumes when the link is restored. Check status.regions of the
            StoragePool.
          runbook_url: "docs/monitoring.md#tepuiregionunreachable"
      - alert: TepuiRegionBehind
        expr: max by (namespace, tepui_dev_pool, region) (tepui_region_oldest_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            Replication from pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} to region {{ $labels.region }} is
            {{ $value | humanizeDuration }} behind
          description: >-
            Reads in that region return stale data, and the backlog uses disk space in this pool. Check the link and
            status.replicas of the Tables.
          runbook_url: "docs/monitoring.md#tepuiregionbehind"
      - alert: TepuiRegionUnequal
        # Anti-entropy runs every four hours.
        expr: |
          time() - max by (namespace, tepui_dev_pool, region) (tepui_region_equal_timestamp_seconds) > 172800
            unless max by (namespace, tepui_dev_pool, region) (tepui_region_reachable) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Anti-entropy has not verified region {{ $labels.region }} against pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} for {{ $value | humanizeDuration }}
          description: >-
            The regions may have diverged. Tombstones of deleted items use disk space until a run finds no missing
            items. Check status.replicas of the Tables.
          runbook_url: "docs/monitoring.md#tepuiregionunequal"
      - alert: TepuiRegionAuthorityUnknown
        # A CA is valid for ten years. The operator creates the next CA three years before the expiry, and switches to
        # it two years before the expiry. The value is the time until that switch.
        expr: |
          min by (namespace, tepui_dev_pool, region) (tepui_region_authority_expiry_seconds) - 2 * 365 * 86400
            < 182 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} does not trust the CA that region
            {{ $labels.region }} will use in {{ $value | humanizeDuration }}
          description: >-
            Replication stops when that region rotates its certificate authority (CA). Copy its current ca.crt to the
            Secret that spec.peers names for it.
          runbook_url: "docs/monitoring.md#tepuiregionauthorityunknown"
      - alert: TepuiDeadLetters
        # The second operand covers a counter that is above zero at its first scrape, which increase() ignores.
        expr: |
          sum by (namespace, tepui_dev_pool, table, kind, consumer) (
            increase(tepui_change_dead_letters_total[15m]) > 0
              or tepui_change_dead_letters_total unless last_over_time(tepui_change_dead_letters_total[1h] offset 15m)
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            The {{ $labels.kind }} {{ $labels.consumer }} of table {{ $labels.table }} in pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} has produced dead letters
          description: >-
            The receiver did not accept changes, so they were sent to the dead-letter target. Repair the receiver, and
            then resend them.
          runbook_url: "docs/monitoring.md#tepuideadletters"
      - alert: TepuiMigrationStalled
        expr: |
          max by (namespace, tepui_dev_pool, table) (
            tepui_migration_problem{reason!~"SourceWrittenAfterCutover|LateChangesNotApplied"}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            The migration of table {{ $labels.table }} in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is
            stalled
          description: >-
            The table no longer follows its source, or the source no longer follows the table. Fix the cause in
            status.migration.problem of the Table.
          runbook_url: "docs/monitoring.md#tepuimigrationstalled"
      - alert: TepuiMigrationLags
        # The lag is unknown or large during the initial copy.
        expr: |
          max by (namespace, tepui_dev_pool, table) (tepui_migration_reverse_lag_seconds) > 300
            or max by (namespace, tepui_dev_pool, table) (tepui_migration_lag_seconds) > 300
              and on (namespace, tepui_dev_pool, table) tepui_migration_phase{phase=~"Following|Verifying|Draining"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            The migration of table {{ $labels.table }} in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is
            more than five minutes behind
          description: >-
            A cutover or a rollback would have to wait for the backlog. Check status.migration of the Table, the load of
            the pool and the capacity of the source.
          runbook_url: "docs/monitoring.md#tepuimigrationlags"
      - alert: TepuiMigrationSourceWritten
        expr: |
          max by (namespace, tepui_dev_pool, table) (tepui_migration_source_still_written) == 1
            and on (namespace, tepui_dev_pool, table) tepui_migration_phase{phase="CutOver"} == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            The source of table {{ $labels.table }} in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} was
            written after the cutover
          description: >-
            Those writes do not reach the table. Find the client that still uses the source, and point it to the table.
          runbook_url: "docs/monitoring.md#tepuimigrationsourcewritten"
      - alert: TepuiMigrationChangesNotApplied
        expr: |
          max by (namespace, tepui_dev_pool, table) (tepui_migration_problem{reason="LateChangesNotApplied"}) == 1
        labels:
          severity: warning
        annotations:
          summary: >-
            Table {{ $labels.table }} in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} lacks writes from
            before its cutover
          description: >-
            Check the items in status.migration.problem of the Table. They may be newer, so do not replay the writes.
          runbook_url: "docs/monitoring.md#tepuimigrationchangesnotapplied"
      - alert: TepuiRecoveryLags
        expr: max by (namespace, tepui_dev_pool, table) (tepui_recovery_age_seconds) > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The latest recovery point of table {{ $labels.table }} in pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is {{ $value | humanizeDuration }} old
          description: >-
            The table's changes are not reaching the object store, so the RPO grows and the backlog uses disk space.
            Check the Table's conditions and the object store.
          runbook_url: "docs/monitoring.md#tepuirecoverylags"
      - alert: TepuiRecoveryRestarted
        # The second operand covers a counter that is above zero at its first scrape, which increase() ignores.
        expr: |
          sum by (namespace, tepui_dev_pool, table) (
            increase(tepui_archive_restarts_total[15m]) > 0
              or tepui_archive_restarts_total unless last_over_time(tepui_archive_restarts_total[1h] offset 15m)
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            The PITR window of table {{ $labels.table }} in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }}
            has a new gap
          description: >-
            The table cannot be restored to some points in time, because the archive backlog grew too large or
            objects are missing. Check the object store.
          runbook_url: "docs/monitoring.md#tepuirecoveryrestarted"
      - alert: TepuiBackupHangs
        expr: |
          max by (namespace, tepui_dev_pool, table) (tepui_backup_creating_seconds) > 3600
            and sum by (namespace, tepui_dev_pool, table) (increase(tepui_archive_failures_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            A backup of table {{ $labels.table }} in pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is still
            incomplete after {{ $value | humanizeDuration }}
          description: Uploads to the object store fail and are being retried. Check the object store.
          runbook_url: "docs/monitoring.md#tepuibackuphangs"
      - alert: TepuiScheduledBackupsFail
        expr: |
          sum by (namespace, job) (
            max by (namespace, job, ready) (tepui_operator_resources{kind="BackupSchedule",ready=~"False|Unknown"})
          ) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: BackupSchedules are not Ready ({{ $value }} affected)
          description: >-
            Their latest backup cannot be created, or their schedule is invalid. To find them, run kubectl get
            backupschedules --all-namespaces.
          runbook_url: "docs/monitoring.md#tepuischeduledbackupsfail"
      - alert: TepuiBackupProofFails
        expr: max by (namespace, job) (tepui_operator_backup_schedules_unproved) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Backup verification failed for BackupSchedules ({{ $value }} affected)
          description: >-
            A test restore failed or was incomplete, so recent backups may be unusable. Check the condition
            BackupsVerified of the BackupSchedules.
          runbook_url: "docs/monitoring.md#tepuibackupprooffails"
      - alert: TepuiRequestsFail
        expr: |
          sum by (namespace, tepui_dev_pool) (rate(tepui_requests_total{result="InternalServerError"}[5m]))
            > 0.01 * sum by (namespace, tepui_dev_pool) (rate(tepui_requests_total[5m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Requests to pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} fail with InternalServerError
          description: >-
            More than 1% of requests fail with a server error. Check for replication groups without a leader, and search
            the members' logs for WARN and ERROR.
          runbook_url: "docs/monitoring.md#tepuirequestsfail"
      - alert: TepuiTenantNearStorageQuota
        expr: |
          max by (namespace, tepui_dev_pool, tenant) (
            tepui_tenant_usage{resource="storage_bytes"} / tepui_tenant_quota{resource="storage_bytes"}
          ) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            Tenant {{ $labels.tenant }} of pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is near its
            storage quota
          description: >-
            It uses {{ $value | humanizePercentage }} of the quota. At the quota, its writes fail and its restores
            wait.
          runbook_url: "docs/monitoring.md#tepuitenantnearstoragequota"
      - alert: TepuiTableThrottled
        expr: |
          sum by (namespace, tepui_dev_pool, table, index, reason) (
            rate(tepui_throttle_events_total{reason!~".*KeyRangeThroughputExceeded"}[5m])
          ) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Table {{ $labels.table }}{{ with $labels.index }} (index {{ . }}){{ end }} in pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} is throttled
          description: >-
            Reads or writes are throttled at a rate of {{ $value | humanize }} per second, with the reason
            {{ $labels.reason }}. Raise the capacity, or enable autoscaling.
          runbook_url: "docs/monitoring.md#tepuitablethrottled"
      - alert: TepuiPoolOverloaded
        expr: |
          sum by (namespace, tepui_dev_pool, table, cause) (rate(tepui_admission_rejections_total[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} cannot serve all requests for table
            {{ $labels.table }}
          description: >-
            Overloaded members reject {{ $value | humanize }} requests per second, with the cause {{ $labels.cause }}.
            Add cells, or spread the load if the cause is a hot key.
          runbook_url: "docs/monitoring.md#tepuipooloverloaded"
      - alert: TepuiTableAtMaximum
        # Excludes "*", which aggregates the tables without their own series, because some of them may have no maximum.
        expr: table:tepui_consumed_units:rate5m{table!="*"} > 0.9 * table:tepui_max_units:max
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Table {{ $labels.table }}{{ with $labels.index }} (index {{ . }}){{ end }} in pool
            {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} uses more than 90% of its maximum {{ $labels.units }}
            capacity
          description: >-
            It consumes {{ $value | humanize }} units per second, and is throttled if the load exceeds the maximum.
            Raise the maximum, or reduce the load.
          runbook_url: "docs/monitoring.md#tepuitableatmaximum"
  # Provisioned and consumed capacity per table and per namespace. docs/monitoring.md has example queries.
  - name: tepui-capacity
    rules:
      # CloudWatch's Sum(Consumed…CapacityUnits) / 60, over the five minutes for which burst capacity is retained.
      - record: table:tepui_consumed_units:rate5m
        expr: sum by (namespace, tepui_dev_pool, table, index) (rate(tepui_consumed_read_units_total[5m]))
        labels:
          units: read
      - record: table:tepui_consumed_units:rate5m
        expr: |
          sum by (namespace, tepui_dev_pool, table, index) (
            rate(tepui_consumed_write_units_total[5m])
              or label_replace(rate(tepui_index_consumed_write_units_total[5m]), "of", "index", "", "")
          )
        labels:
          units: write
      # CloudWatch's Provisioned…CapacityUnits.
      - record: table:tepui_provisioned_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_provisioned_read_units)
        labels:
          units: read
      - record: table:tepui_provisioned_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_provisioned_write_units)
        labels:
          units: write
      # The autoscaling maximum, or CloudWatch's OnDemandMax…RequestUnits.
      - record: table:tepui_max_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_max_read_units)
        labels:
          units: read
      - record: table:tepui_max_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_max_write_units)
        labels:
          units: write
      # In a shared pool, the name of a tenant's table begins with its namespace.
      - record: namespace:tepui_consumed_units:rate5m
        expr: |
          sum by (namespace, units) (
            label_replace(table:tepui_consumed_units:rate5m, "namespace", "$1", "table", "(.+)/.+")
          )
      - record: namespace:tepui_provisioned_units:sum
        expr: |
          sum by (namespace, units) (
            label_replace(table:tepui_provisioned_units:max, "namespace", "$1", "table", "(.+)/.+")
          )
      # Around a change of its leader, a group is scraped twice or not at all. Earlier releases have no label for it.
      - record: namespace:tepui_stored_bytes:sum
        expr: |
          sum by (namespace) (
            label_replace(
              max by (__name__, namespace, tepui_dev_pool, table, index, group) (
                last_over_time({__name__=~"tepui_table_bytes|tepui_index_bytes", group!=""}[2m])
              ) or {__name__=~"tepui_table_bytes|tepui_index_bytes", group=""},
              "namespace", "$1", "table", "(.+)/.+"
            )
          )
      - record: namespace:tepui_requests:rate5m
        expr: |
          sum by (namespace) (
            label_replace(rate(tepui_requests_total[5m]), "namespace", "$1", "table", "(.+)/.+")
          )
