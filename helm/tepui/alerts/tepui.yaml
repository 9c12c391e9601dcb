# Alerting rules of Prometheus. docs/monitoring.md says what to do about each.
groups:
  - name: tepui
    rules:
      - alert: TepuiGroupWithoutLeader
        expr: max by (namespace, tepui_dev_pool, group) (tepui_raft_has_leader) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Group {{ $labels.group }} of pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} has no leader
          description: Its items can be neither written nor read with strong consistency.
      - alert: TepuiMemberNotReady
        expr: tepui_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Storage node {{ $labels.namespace }}/{{ $labels.pod }} is not ready
          description: The pool has lost the zone's copy for now. If another zone is lost, it stops.
      - alert: TepuiMemberGone
        # Each once, although several releases may have it scraped.
        expr: |
          count by (namespace, tepui_dev_pool) (max by (namespace, tepui_dev_pool, pod, instance) (tepui_ready))
            < max by (namespace, tepui_dev_pool) (tepui_pool_members)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Only {{ $value }} storage nodes of pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} are there
          description: The others are not scraped. The pool has lost the zone's copy for now.
      - alert: TepuiPoolNotReady
        expr: |
          sum by (namespace, job) (
            max by (namespace, job, ready) (tepui_operator_resources{kind="StoragePool",ready=~"False|Unknown"})
          ) > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} of the StoragePools are not Ready"
          description: The operator says so, also of pools whose members are all gone.
      - alert: TepuiOperatorGone
        expr: absent(tepui_operator_build_info)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The operator is not scraped
          description: Items are served as before, but nothing is created, changed or repaired.
      - alert: TepuiReplicaLags
        expr: tepui_raft_lag_entries > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Group {{ $labels.group }} on {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value }} entries behind
          description: The replica applies entries more slowly than they come.
      - alert: TepuiDiskFillsUp
        expr: tepui_disk_free_bytes < 0.15 * tepui_disk_total_bytes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The volume of {{ $labels.namespace }}/{{ $labels.pod }} has {{ $value | humanize1024 }}B left
          description: Less than 15 percent of the volume is free, and it does not grow by itself, or is at its limit.
      - alert: TepuiDiskAlmostFull
        expr: tepui_disk_low == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The volume of {{ $labels.namespace }}/{{ $labels.pod }} is almost full
          description: Groups of which most members say so take no more data.
      - alert: TepuiVectorMemoryFillsUp
        expr: tepui_vector_memory_bytes > 0.8 * tepui_vector_memory_limit_bytes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The vectors on {{ $labels.namespace }}/{{ $labels.pod }} take {{ $value | humanize1024 }}B
          description: That is more than 80 percent of what they may take, so new indexes wait. From 90 percent on, items with vectors are refused.
      - alert: TepuiVectorsDoNotFit
        expr: tepui_vector_indexes_missing > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The vectors of indexes do not fit into the memory of {{ $labels.namespace }}/{{ $labels.pod }}
          description: Searches of these indexes are slow or fail, and items with vectors are refused.
      - alert: TepuiCertificateEnds
        expr: min by (namespace, tepui_dev_pool, use) (tepui_certificate_expiry_seconds) < 7 * 86400
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The certificate for {{ $labels.use }} of pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} ends in {{ $value | humanizeDuration }}
          description: Whoever renews it has not done so, or the members cannot use the new one. Then nobody takes it any more.
      - alert: TepuiTransactionsUnfinished
        expr: tepui_transaction_oldest_seconds > 30
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: A transaction on {{ $labels.namespace }}/{{ $labels.pod }} is unfinished for {{ $value | humanizeDuration }}
          description: Its items are locked until the group of its first item has a leader.
      - alert: TepuiBackgroundTaskStalled
        expr: tepui_background_task_last_success_age_seconds > tepui_background_task_max_success_age_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Background task {{ $labels.task }} on {{ $labels.namespace }}/{{ $labels.pod }} has not succeeded for {{ $value | humanizeDuration }}
          description: The task hangs or keeps failing. Search the pod's log for task={{ $labels.task }}.
      - alert: TepuiExpiryLags
        expr: tepui_expiry_lag_seconds > 600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Items on {{ $labels.namespace }}/{{ $labels.pod }} expired {{ $value | humanizeDuration }} ago and are still there
          description: Sweeps are paused, or their rate is too low.
      - alert: TepuiChangesWait
        expr: max by (namespace, tepui_dev_pool, table, kind, consumer) (tepui_change_delivery_oldest_seconds{kind!="region"}) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Consumer {{ $labels.kind }} {{ $labels.consumer }} of table {{ $labels.table }} is {{ $value | humanizeDuration }} behind
          description: The changes that it has not got are kept and take up the disks.
      - alert: TepuiChangesLost
        # A counter may have counted before it is first scraped, and what it begins with is no increase.
        expr: |
          sum by (namespace, tepui_dev_pool, table, kind, consumer) (
            increase(tepui_change_deliveries_dropped_total[15m]) > 0
              or tepui_change_deliveries_dropped_total unless last_over_time(tepui_change_deliveries_dropped_total[1h] offset 15m)
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: Consumer {{ $labels.kind }} {{ $labels.consumer }} of table {{ $labels.table }} has lost changes
          description: They became older than the Table allows before the consumer took them.
      - alert: TepuiRegionUnreachable
        # Not every member has something to say to every region: one that it answers is enough.
        expr: max by (namespace, tepui_dev_pool, region) (tepui_region_reachable) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Region {{ $labels.region }} does not answer pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }}
          description: Both go on without each other, and what each has written arrives when the other one answers.
      - alert: TepuiRegionBehind
        expr: max by (namespace, tepui_dev_pool, region) (tepui_region_oldest_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Region {{ $labels.region }} is {{ $value | humanizeDuration }} behind pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }}
          description: Who reads there does not see what was written here since. It is kept, and takes up the disks.
      - alert: TepuiRegionUnequal
        # Tables are compared every four hours.
        expr: |
          time() - max by (namespace, tepui_dev_pool, region) (tepui_region_equal_timestamp_seconds) > 172800
            unless max by (namespace, tepui_dev_pool, region) (tepui_region_reachable) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Region {{ $labels.region }} was not found equal to pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} for {{ $value | humanizeDuration }}
          description: What is missing there is sent again after each comparison. Until nothing is, deletions are remembered, which takes up the disks.
      - alert: TepuiRegionAuthorityUnknown
        # An authority holds for ten years. The operator makes the next one three years before it ends, and uses that one
        # a year later, two years before: what is left of this is told, for half a year.
        expr: |
          min by (namespace, tepui_dev_pool, region) (tepui_region_authority_expiry_seconds) - 2 * 365 * 86400
            < 182 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} will not recognise region {{ $labels.region }} in {{ $value | humanizeDuration }}
          description: That region changes its authority then, and nobody has carried the next one here. Both would go on without each other.
      - alert: TepuiDeadLetters
        # A counter may have counted before it is first scraped, and what it begins with is no increase.
        expr: |
          sum by (namespace, tepui_dev_pool, table, kind, consumer) (
            increase(tepui_change_dead_letters_total[15m]) > 0
              or tepui_change_dead_letters_total unless last_over_time(tepui_change_dead_letters_total[1h] offset 15m)
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: Consumer {{ $labels.kind }} {{ $labels.consumer }} of table {{ $labels.table }} refuses changes
          description: They went to its dead-letter target.
      - alert: TepuiRecoveryLags
        expr: max by (namespace, tepui_dev_pool, table) (tepui_recovery_age_seconds) > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Table {{ $labels.table }} could be restored only as it was {{ $value | humanizeDuration }} ago
          description: Its changes do not arrive in the object store. They wait on the pool's disks.
      - alert: TepuiRecoveryRestarted
        # A counter may have counted before it is first scraped, and what it begins with is no increase.
        expr: |
          sum by (namespace, tepui_dev_pool, table) (
            increase(tepui_archive_restarts_total[15m]) > 0
              or tepui_archive_restarts_total unless last_over_time(tepui_archive_restarts_total[1h] offset 15m)
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: Table {{ $labels.table }} cannot be restored to earlier moments any more
          description: Its recovery window has restarted, because objects are missing from the object store or too many changes waited for it.
      - alert: TepuiBackupHangs
        expr: |
          max by (namespace, tepui_dev_pool, table) (tepui_backup_creating_seconds) > 3600
            and sum by (namespace, tepui_dev_pool, table) (increase(tepui_archive_failures_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: A backup of table {{ $labels.table }} is not complete after {{ $value | humanizeDuration }}
          description: Copies to the object store fail, and are tried again.
      - alert: TepuiScheduledBackupsFail
        expr: |
          sum by (namespace, job) (
            max by (namespace, job, ready) (tepui_operator_resources{kind="BackupSchedule",ready=~"False|Unknown"})
          ) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} of the BackupSchedules are not Ready"
          description: Their last backup cannot be made, or nobody understands their times.
      - alert: TepuiBackupProofFails
        expr: max by (namespace, job) (tepui_operator_backup_schedules_unproved) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Backups of {{ $value }} BackupSchedules did not come back whole
          description: Nobody knows whether newer backups can be relied on.
      - alert: TepuiRequestsFail
        expr: |
          sum by (namespace, tepui_dev_pool) (rate(tepui_requests_total{result="InternalServerError"}[5m]))
            > 0.01 * sum by (namespace, tepui_dev_pool) (rate(tepui_requests_total[5m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Pool {{ $labels.namespace }}/{{ $labels.tepui_dev_pool }} answers requests with InternalServerError
          description: More than one request in a hundred fails by no fault of its client.
      - alert: TepuiTableThrottled
        expr: |
          sum by (namespace, tepui_dev_pool, table, index, reason) (rate(tepui_throttle_events_total[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Table {{ $labels.table }}{{ with $labels.index }}, index {{ . }},{{ end }} is throttled
          description: "{{ $value | humanize }} times a second, {{ $labels.reason }}."
      - alert: TepuiTableAtMaximum
        # Those without a label of their own are "*" together, and not all of them may have a maximum.
        expr: table:tepui_consumed_units:rate5m{table!="*"} > 0.9 * table:tepui_max_units:max
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Table {{ $labels.table }}{{ with $labels.index }}, index {{ . }},{{ end }} takes almost all {{ $labels.units }} units that it may ever have
          description: It takes {{ $value | humanize }} a second. With more load it is throttled, because its capacity does not grow further.
  # What tables have and take, and the namespaces that they are in. docs/monitoring.md says what to ask of it.
  - name: tepui-capacity
    rules:
      # CloudWatch's Sum(Consumed…CapacityUnits) / 60, over the five minutes for which unused units are kept.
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
      # Provisioned…CapacityUnits.
      - record: table:tepui_provisioned_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_provisioned_read_units)
        labels:
          units: read
      - record: table:tepui_provisioned_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_provisioned_write_units)
        labels:
          units: write
      # How far scaling may go, or OnDemandMax…RequestUnits.
      - record: table:tepui_max_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_max_read_units)
        labels:
          units: read
      - record: table:tepui_max_units:max
        expr: max by (namespace, tepui_dev_pool, table, index) (tepui_max_write_units)
        labels:
          units: write
      - record: namespace:tepui_consumed_units:rate5m
        expr: sum by (namespace, units) (table:tepui_consumed_units:rate5m)
      - record: namespace:tepui_provisioned_units:sum
        expr: sum by (namespace, units) (table:tepui_provisioned_units:max)
      - record: namespace:tepui_stored_bytes:sum
        expr: sum by (namespace) ({__name__=~"tepui_table_bytes|tepui_index_bytes"})
      - record: namespace:tepui_requests:rate5m
        expr: sum by (namespace) (rate(tepui_requests_total[5m]))
