# Unit tests of the chart's alerting rules, for promtool test rules.
rule_files:
  - ../../../../../helm/tepui/alerts/tepui.yaml
evaluation_interval: 1m
tests:
  - name: a group is without a leader only when no replica knows one
    interval: 30s
    input_series:
      - series: tepui_raft_has_leader{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="3"}
        values: 1x4 0x20
      - series: tepui_raft_has_leader{namespace="shop", tepui_dev_pool="default", pod="default-b-0", group="3"}
        values: 1x8 0x20
      - series: tepui_raft_has_leader{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="4"}
        values: 0x30
      - series: tepui_raft_has_leader{namespace="shop", tepui_dev_pool="default", pod="default-b-0", group="4"}
        values: 1x30
    alert_rule_test:
      - eval_time: 4m
        alertname: TepuiGroupWithoutLeader
        exp_alerts: []
      - eval_time: 8m
        alertname: TepuiGroupWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, group: "3"}
            exp_annotations:
              summary: Group 3 of pool shop/default has no leader
              description: Its items can be neither written nor read with strong consistency.

  - name: a storage node that is not ready for long
    interval: 1m
    input_series:
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 1x4 0x10
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 1x4 0x3 1x7
    alert_rule_test:
      - eval_time: 8m
        alertname: TepuiMemberNotReady
        exp_alerts: []
      - eval_time: 12m
        alertname: TepuiMemberNotReady
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: Storage node shop/default-a-0 is not ready
              description: The pool has lost the zone's copy for now. If another zone is lost, it stops.

  - name: a storage node that is gone
    interval: 1m
    input_series:
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 1x10 stale
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 1x200
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-b-0", job="of another release"}
        values: 1x200
      - series: tepui_pool_members{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 2x100 1x99
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiMemberGone
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiMemberGone
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default}
            exp_annotations:
              summary: Only 1 storage nodes of pool shop/default are there
              description: The others are not scraped. The pool has lost the zone's copy for now.
      # However long it takes.
      - eval_time: 90m
        alertname: TepuiMemberGone
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default}
            exp_annotations:
              summary: Only 1 storage nodes of pool shop/default are there
              description: The others are not scraped. The pool has lost the zone's copy for now.
      # The pool has become smaller.
      - eval_time: 110m
        alertname: TepuiMemberGone
        exp_alerts: []

  - name: pools that nobody but the operator can tell of
    interval: 1m
    input_series:
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="one", kind="StoragePool", ready="True"}
        values: 2x10 0x40
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="one", kind="StoragePool", ready="False"}
        values: 0x10 2x40
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="two", kind="StoragePool", ready="False"}
        values: 0x10 2x40
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="one", kind="StoragePool", ready="Hibernated"}
        values: 3x50
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="one", kind="Table", ready="False"}
        values: 5x50
    alert_rule_test:
      - eval_time: 20m
        alertname: TepuiPoolNotReady
        exp_alerts: []
      - eval_time: 30m
        alertname: TepuiPoolNotReady
        exp_alerts:
          - exp_labels: {severity: critical, namespace: tepui-system, job: tepui}
            exp_annotations:
              summary: 2 of the StoragePools are not Ready
              description: The operator says so, also of pools whose members are all gone.

  - name: an operator that is gone
    interval: 1m
    input_series:
      - series: tepui_operator_build_info{namespace="tepui-system", job="tepui", pod="one", version="0.1.0"}
        values: 1x10 stale
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiOperatorGone
        exp_alerts: []
      - eval_time: 30m
        alertname: TepuiOperatorGone
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The operator is not scraped
              description: Items are served as before, but nothing is created, changed or repaired.

  - name: a replica that stays behind
    interval: 1m
    input_series:
      - series: tepui_raft_lag_entries{namespace="shop", pod="default-a-0", group="3"}
        values: 20000x10
      - series: tepui_raft_lag_entries{namespace="shop", pod="default-a-0", group="4"}
        values: 20000x3 0x7
    alert_rule_test:
      - eval_time: 8m
        alertname: TepuiReplicaLags
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0, group: "3"}
            exp_annotations:
              summary: Group 3 on shop/default-a-0 is 20000 entries behind
              description: The replica applies entries more slowly than they come.

  - name: disks
    interval: 1m
    input_series:
      - series: tepui_disk_free_bytes{namespace="shop", pod="default-a-0"}
        values: 8589934592x10 1073741824x20
      - series: tepui_disk_total_bytes{namespace="shop", pod="default-a-0"}
        values: 26843545600x30
      - series: tepui_disk_low{namespace="shop", pod="default-a-0"}
        values: 0x10 1x20
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiDiskFillsUp
        exp_alerts: []
      - eval_time: 22m
        alertname: TepuiDiskFillsUp
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: The volume of shop/default-a-0 has 1GiB left
              description: Less than 15 percent of the volume is free, and it does not grow by itself, or is at its limit.
      - eval_time: 22m
        alertname: TepuiDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: The volume of shop/default-a-0 is almost full
              description: Groups of which most members say so take no more data.

  - name: vectors
    interval: 1m
    input_series:
      - series: tepui_vector_memory_bytes{namespace="shop", pod="default-a-0"}
        values: 0x10 41943040x20
      - series: tepui_vector_memory_limit_bytes{namespace="shop", pod="default-a-0"}
        values: 52428800x30
      - series: tepui_vector_memory_bytes{namespace="shop", pod="default-b-0"}
        values: 42991616x30
      - series: tepui_vector_memory_limit_bytes{namespace="shop", pod="default-b-0"}
        values: 52428800x30
      - series: tepui_vector_indexes_missing{namespace="shop", pod="default-b-0"}
        values: 0x10 3x20
    alert_rule_test:
      - eval_time: 22m
        alertname: TepuiVectorMemoryFillsUp
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-b-0}
            exp_annotations:
              summary: The vectors on shop/default-b-0 take 41MiB
              description: That is more than 80 percent of what they may take, so new indexes wait. From 90 percent on, items with vectors are refused.
      - eval_time: 14m
        alertname: TepuiVectorsDoNotFit
        exp_alerts: []
      - eval_time: 22m
        alertname: TepuiVectorsDoNotFit
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, pod: default-b-0}
            exp_annotations:
              summary: The vectors of indexes do not fit into the memory of shop/default-b-0
              description: Searches of these indexes are slow or fail, and items with vectors are refused.

  - name: certificates
    interval: 1m
    input_series:
      - series: tepui_certificate_expiry_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", use="api"}
        values: 604800-60x40
      - series: tepui_certificate_expiry_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", use="members"}
        values: 31536000-60x40
    alert_rule_test:
      - eval_time: 10m
        alertname: TepuiCertificateEnds
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiCertificateEnds
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, use: api}
            exp_annotations:
              summary: The certificate for api of pool shop/default ends in 6d 23h 40m 0s
              description: Whoever renews it has not done so, or the members cannot use the new one. Then nobody takes it any more.

  - name: transactions and expired items
    interval: 1m
    input_series:
      - series: tepui_transaction_oldest_seconds{namespace="shop", pod="default-a-0"}
        values: 2x5 60x5
      - series: tepui_expiry_lag_seconds{namespace="shop", pod="default-a-0"}
        values: 900x20
    alert_rule_test:
      - eval_time: 5m
        alertname: TepuiTransactionsUnfinished
        exp_alerts: []
      - eval_time: 8m
        alertname: TepuiTransactionsUnfinished
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: A transaction on shop/default-a-0 is unfinished for 1m 0s
              description: Its items are locked until the group of its first item has a leader.
      - eval_time: 10m
        alertname: TepuiExpiryLags
        exp_alerts: []
      - eval_time: 18m
        alertname: TepuiExpiryLags
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: Items on shop/default-a-0 expired 15m 0s ago and are still there
              description: Sweeps are paused, or their rate is too low.

  - name: a stalled background task, an idle one and one in a long run
    interval: 1m
    input_series:
      - series: tepui_background_task_last_success_age_seconds{namespace="shop", pod="default-a-0", task="transaction-recovery"}
        values: 0+60x30
      - series: tepui_background_task_max_success_age_seconds{namespace="shop", pod="default-a-0", task="transaction-recovery"}
        values: 600x30
      - series: tepui_background_task_last_success_age_seconds{namespace="shop", pod="default-a-0", task="jobs"}
        values: 0x30
      - series: tepui_background_task_max_success_age_seconds{namespace="shop", pod="default-a-0", task="jobs"}
        values: 600x30
      - series: tepui_background_task_last_success_age_seconds{namespace="shop", pod="default-a-0", task="hnsw-index-building"}
        values: 0+60x30
      - series: tepui_background_task_max_success_age_seconds{namespace="shop", pod="default-a-0", task="hnsw-index-building"}
        values: 600+60x30
    alert_rule_test:
      - eval_time: 15m
        alertname: TepuiBackgroundTaskStalled
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiBackgroundTaskStalled
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0, task: transaction-recovery}
            exp_annotations:
              summary: Background task transaction-recovery on shop/default-a-0 has not succeeded for 20m 0s
              description: The task hangs or keeps failing. Search the pod's log for task=transaction-recovery.

  - name: other regions
    interval: 1m
    input_series:
      - series: tepui_region_reachable{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="eu-west-1"}
        values: 1x5 0x20
      - series: tepui_region_reachable{namespace="shop", tepui_dev_pool="default", pod="default-b-0", region="eu-west-1"}
        values: 0x25
      - series: tepui_region_oldest_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="eu-west-1"}
        values: 0x5 60+60x20
    alert_rule_test:
      - eval_time: 5m
        alertname: TepuiRegionUnreachable
        exp_alerts: []
      - eval_time: 12m
        alertname: TepuiRegionUnreachable
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, region: eu-west-1}
            exp_annotations:
              summary: Region eu-west-1 does not answer pool shop/default
              description: Both go on without each other, and what each has written arrives when the other one answers.
      - eval_time: 12m
        alertname: TepuiRegionBehind
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiRegionBehind
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, region: eu-west-1}
            exp_annotations:
              summary: Region eu-west-1 is 15m 0s behind pool shop/default
              description: Who reads there does not see what was written here since. It is kept, and takes up the disks.

  - name: comparisons of regions
    interval: 1m
    input_series:
      - series: tepui_region_equal_timestamp_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="eu-west-1"}
        values: 0x3000
      - series: tepui_region_equal_timestamp_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="ap-south-1"}
        values: 0x3000
      - series: tepui_region_reachable{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="ap-south-1"}
        values: 0x3000
    alert_rule_test:
      - eval_time: 47h
        alertname: TepuiRegionUnequal
        exp_alerts: []
      - eval_time: 49h
        alertname: TepuiRegionUnequal
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, region: eu-west-1}
            exp_annotations:
              summary: Region eu-west-1 was not found equal to pool shop/default for 2d 1h 0m 0s
              description: What is missing there is sent again after each comparison. Until nothing is, deletions are remembered, which takes up the disks.

  # Two years are 63072000 seconds. To the third region somebody has carried the next authority.
  - name: authorities of regions
    interval: 1m
    input_series:
      - series: tepui_region_authority_expiry_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="eu-west-1"}
        values: 78796740x200
      - series: tepui_region_authority_expiry_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", region="ap-south-1"}
        values: 300000000x200
    alert_rule_test:
      - eval_time: 30m
        alertname: TepuiRegionAuthorityUnknown
        exp_alerts: []
      - eval_time: 2h
        alertname: TepuiRegionAuthorityUnknown
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, region: eu-west-1}
            exp_annotations:
              summary: Pool shop/default will not recognise region eu-west-1 in 181d 23h 59m 0s
              description: That region changes its authority then, and nobody has carried the next one here. Both would go on without each other.

  - name: consumers of changes
    interval: 1m
    input_series:
      - series: tepui_change_delivery_oldest_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: 0x5 600x20
      - series: tepui_change_deliveries_dropped_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: 0x10 5x30
      - series: tepui_change_dead_letters_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: 0x10 1x30
    alert_rule_test:
      - eval_time: 4m
        alertname: TepuiChangesWait
        exp_alerts: []
      - eval_time: 15m
        alertname: TepuiChangesWait
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: Consumer sink mail of table orders is 10m 0s behind
              description: The changes that it has not got are kept and take up the disks.
      - eval_time: 9m
        alertname: TepuiChangesLost
        exp_alerts: []
      - eval_time: 15m
        alertname: TepuiChangesLost
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: Consumer sink mail of table orders has lost changes
              description: They became older than the Table allows before the consumer took them.
      - eval_time: 15m
        alertname: TepuiDeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: Consumer sink mail of table orders refuses changes
              description: They went to its dead-letter target.

  - name: consumers of changes whose first trouble comes before the first scrape
    interval: 1m
    input_series:
      - series: tepui_change_deliveries_dropped_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: _x10 5x30
      - series: tepui_change_dead_letters_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: _x10 1x30
      - series: tepui_change_dead_letters_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", kind="sink", consumer="quiet"}
        values: _x10 0x30
    alert_rule_test:
      - eval_time: 15m
        alertname: TepuiChangesLost
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: Consumer sink mail of table orders has lost changes
              description: They became older than the Table allows before the consumer took them.
      - eval_time: 15m
        alertname: TepuiDeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: Consumer sink mail of table orders refuses changes
              description: They went to its dead-letter target.
      - eval_time: 40m
        alertname: TepuiDeadLetters
        exp_alerts: []

  - name: consumers of changes whose trouble is long past, and a scrape that fails
    interval: 1m
    input_series:
      - series: tepui_change_deliveries_dropped_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: 5x30 stale 5x30
      - series: tepui_change_dead_letters_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", kind="sink", consumer="mail"}
        values: 5x30 stale 5x30
    alert_rule_test:
      - eval_time: 46m
        alertname: TepuiChangesLost
        exp_alerts: []
      - eval_time: 46m
        alertname: TepuiDeadLetters
        exp_alerts: []

  - name: recovery that stands still in one group, and is given up in the end
    interval: 1m
    input_series:
      - series: tepui_recovery_age_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 60x60
      - series: tepui_recovery_age_seconds{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders"}
        values: 60+60x40 60x20
      - series: tepui_recovery_age_seconds{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="carts"}
        values: 60x60
      - series: tepui_archive_restarts_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 0x40 1x20
      - series: tepui_archive_restarts_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="carts"}
        values: 0x60
      - series: tepui_archive_restarts_total{namespace="shop", tepui_dev_pool="default", pod="default-c-0", table="new"}
        values: _x42 1x20
      - series: tepui_backup_creating_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 3000+60x60
      - series: tepui_backup_creating_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="large"}
        values: 3000+60x60
      - series: tepui_archive_failures_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", reason="denied"}
        values: 0+1x60
      - series: tepui_archive_failures_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="large", reason="unavailable"}
        values: 3x60
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiRecoveryLags
        exp_alerts: []
      - eval_time: 19m
        alertname: TepuiRecoveryLags
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: Table orders could be restored only as it was 20m 0s ago
              description: Its changes do not arrive in the object store. They wait on the pool's disks.
      - eval_time: 40m
        alertname: TepuiRecoveryRestarted
        exp_alerts: []
      - eval_time: 45m
        alertname: TepuiRecoveryRestarted
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: Table orders cannot be restored to earlier moments any more
              description: Its recovery window has restarted, because objects are missing from the object store or too many changes waited for it.
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: new}
            exp_annotations:
              summary: Table new cannot be restored to earlier moments any more
              description: Its recovery window has restarted, because objects are missing from the object store or too many changes waited for it.
      - eval_time: 9m
        alertname: TepuiBackupHangs
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiBackupHangs
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: A backup of table orders is not complete after 1h 10m 0s
              description: Copies to the object store fail, and are tried again.

  - name: schedules whose backups are not made
    interval: 1m
    input_series:
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="one", kind="BackupSchedule", ready="True"}
        values: 3x10 2x100
      - series: tepui_operator_resources{namespace="tepui-system", job="tepui", pod="one", kind="BackupSchedule", ready="False"}
        values: 0x10 1x100
    alert_rule_test:
      - eval_time: 60m
        alertname: TepuiScheduledBackupsFail
        exp_alerts: []
      - eval_time: 90m
        alertname: TepuiScheduledBackupsFail
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui}
            exp_annotations:
              summary: 1 of the BackupSchedules are not Ready
              description: Their last backup cannot be made, or nobody understands their times.

  - name: backups that do not come back whole
    interval: 1m
    input_series:
      - series: tepui_operator_backup_schedules_unproved{namespace="tepui-system", job="tepui", pod="one"}
        values: 0x10 2x20
    alert_rule_test:
      - eval_time: 10m
        alertname: TepuiBackupProofFails
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiBackupProofFails
        exp_alerts:
          - exp_labels: {severity: critical, namespace: tepui-system, job: tepui}
            exp_annotations:
              summary: Backups of 2 BackupSchedules did not come back whole
              description: Nobody knows whether newer backups can be relied on.

  - name: requests that fail
    interval: 1m
    input_series:
      - series: tepui_requests_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", operation="PutItem", table="orders", result="OK"}
        values: 0+6000x30
      - series: tepui_requests_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", operation="PutItem", table="orders", result="InternalServerError"}
        values: 0+10x10 100+600x20
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiRequestsFail
        exp_alerts: []
      - eval_time: 25m
        alertname: TepuiRequestsFail
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default}
            exp_annotations:
              summary: Pool shop/default answers requests with InternalServerError
              description: More than one request in a hundred fails by no fault of its client.

  - name: tables that are throttled, and tables that take almost all that they may ever have
    interval: 1m
    input_series:
      - series: tepui_throttle_events_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", index="", reason="TableWriteProvisionedThroughputExceeded"}
        values: 0x10 0+60x30
      - series: tepui_throttle_events_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock", index="", reason="TableWriteProvisionedThroughputExceeded"}
        values: 0x10 0+60x5 300x25
      - series: tepui_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 0+5700x40
      - series: tepui_max_write_units{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", index=""}
        values: 100x40
      - series: tepui_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock"}
        values: 0+4800x40
      - series: tepui_max_write_units{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock", index=""}
        values: 100x40
      - series: tepui_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*"}
        values: 0+60000x40
      - series: tepui_max_write_units{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*", index=""}
        values: 100x40
    alert_rule_test:
      - eval_time: 20m
        alertname: TepuiTableThrottled
        exp_alerts: []
      - eval_time: 35m
        alertname: TepuiTableThrottled
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, reason: TableWriteProvisionedThroughputExceeded}
            exp_annotations:
              summary: Table orders is throttled
              description: 1 times a second, TableWriteProvisionedThroughputExceeded.
      - eval_time: 10m
        alertname: TepuiTableAtMaximum
        exp_alerts: []
      - eval_time: 30m
        alertname: TepuiTableAtMaximum
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, units: write}
            exp_annotations:
              summary: Table orders takes almost all write units that it may ever have
              description: It takes 95 a second. With more load it is throttled, because its capacity does not grow further.

  - name: what tables and namespaces take and have, of two members and two pools
    interval: 1m
    input_series:
      - series: tepui_consumed_read_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", index=""}
        values: 0+60x20
      - series: tepui_consumed_read_units_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", index=""}
        values: 0+120x20
      - series: tepui_consumed_read_units_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", index="by-state"}
        values: 0+60x20
      - series: tepui_consumed_read_units_total{namespace="shop", tepui_dev_pool="other", pod="other-a-0", table="orders", index=""}
        values: 0+60x20
      - series: tepui_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*"}
        values: 0+60x20
      - series: tepui_index_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*", index=""}
        values: 0+60x20
      - series: tepui_provisioned_read_units{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", index=""}
        values: 50x20
      - series: tepui_provisioned_read_units{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", index=""}
        values: 50x20
      - series: tepui_provisioned_read_units{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", index="by-state"}
        values: 7x20
      - series: tepui_max_read_units{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", index=""}
        values: 400x20
      - series: tepui_table_bytes{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*"}
        values: 1000x20
      - series: tepui_index_bytes{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*", index=""}
        values: 200x20
      - series: tepui_requests_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", operation="PutItem", table="orders", result="OK"}
        values: 0+60x20
      - series: tepui_requests_total{namespace="shop", tepui_dev_pool="other", pod="other-a-0", operation="GetItem", table="orders", result="OK"}
        values: 0+60x20
    promql_expr_test:
      - expr: table:tepui_consumed_units:rate5m
        eval_time: 10m
        exp_samples:
          - {labels: 'table:tepui_consumed_units:rate5m{namespace="shop", tepui_dev_pool="default", table="orders", units="read"}', value: 3}
          - {labels: 'table:tepui_consumed_units:rate5m{namespace="shop", tepui_dev_pool="default", table="orders", index="by-state", units="read"}', value: 1}
          - {labels: 'table:tepui_consumed_units:rate5m{namespace="shop", tepui_dev_pool="other", table="orders", units="read"}', value: 1}
          - {labels: 'table:tepui_consumed_units:rate5m{namespace="shop", tepui_dev_pool="default", table="*", units="write"}', value: 2}
      - expr: table:tepui_provisioned_units:max
        eval_time: 10m
        exp_samples:
          - {labels: 'table:tepui_provisioned_units:max{namespace="shop", tepui_dev_pool="default", table="orders", units="read"}', value: 50}
          - {labels: 'table:tepui_provisioned_units:max{namespace="shop", tepui_dev_pool="default", table="orders", index="by-state", units="read"}', value: 7}
      - expr: table:tepui_max_units:max
        eval_time: 10m
        exp_samples:
          - {labels: 'table:tepui_max_units:max{namespace="shop", tepui_dev_pool="default", table="orders", units="read"}', value: 400}
      - expr: namespace:tepui_consumed_units:rate5m
        eval_time: 10m
        exp_samples:
          - {labels: 'namespace:tepui_consumed_units:rate5m{namespace="shop", units="read"}', value: 5}
          - {labels: 'namespace:tepui_consumed_units:rate5m{namespace="shop", units="write"}', value: 2}
      - expr: namespace:tepui_provisioned_units:sum
        eval_time: 10m
        exp_samples:
          - {labels: 'namespace:tepui_provisioned_units:sum{namespace="shop", units="read"}', value: 57}
      - expr: namespace:tepui_stored_bytes:sum
        eval_time: 10m
        exp_samples:
          - {labels: 'namespace:tepui_stored_bytes:sum{namespace="shop"}', value: 1200}
      - expr: namespace:tepui_requests:rate5m
        eval_time: 10m
        exp_samples:
          - {labels: 'namespace:tepui_requests:rate5m{namespace="shop"}', value: 2}
