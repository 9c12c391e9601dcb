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
              summary: Replication group 3 of pool shop/default has no leader
              description: Writes and strongly consistent reads of the group's items fail. Check that a majority of the members is running and that they can reach each other.
              runbook_url: docs/monitoring.md#tepuigroupwithoutleader

  - name: a tenant is reported before it reaches its storage quota
    interval: 1m
    input_series:
      - series: tepui_tenant_usage{namespace="platform", tepui_dev_pool="shared", pod="shared-a-0", tenant="shop", resource="storage_bytes"}
        values: 800x5 950x10
      - series: tepui_tenant_quota{namespace="platform", tepui_dev_pool="shared", pod="shared-a-0", tenant="shop", resource="storage_bytes"}
        values: 1000x16
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiTenantNearStorageQuota
        exp_alerts: []
      - eval_time: 13m
        alertname: TepuiTenantNearStorageQuota
        exp_alerts:
          - exp_labels: {severity: warning, namespace: platform, tepui_dev_pool: shared, tenant: shop}
            exp_annotations:
              summary: Tenant shop of pool platform/shared is near its storage quota
              description: It uses 95% of the quota. At the quota, its writes fail and its restores wait.
              runbook_url: docs/monitoring.md#tepuitenantnearstoragequota

  - name: a poison entry is reported once per group, unless a rebuild resolves it at once
    interval: 30s
    input_series:
      - series: tepui_group_stopped{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="3"}
        values: 1x10
      - series: tepui_group_stopped{namespace="shop", tepui_dev_pool="default", pod="default-b-0", group="3"}
        values: 1x10
      - series: tepui_group_stopped{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="4"}
        values: _x4 1 stale
    alert_rule_test:
      - eval_time: 2m
        alertname: TepuiPoisonEntry
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, group: "3"}
            exp_annotations:
              summary: Replication group 3 of pool shop/default has a poison entry
              description: At least one member has stopped the group, because a log entry repeatedly fails to apply. The pool's condition PoisonEntry reports what to do.
              runbook_url: docs/monitoring.md#tepuipoisonentry

  - name: damage is reported for an hour, and until it is repaired
    interval: 1m
    input_series:
      - series: tepui_damage_age_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 0+60x90
      - series: tepui_damage_unrepaired{namespace="shop", tepui_dev_pool="default", pod="default-a-0", state="Repairing"}
        values: 0x90
      - series: tepui_damage_unrepaired{namespace="shop", tepui_dev_pool="default", pod="default-b-0", state="Repairing"}
        values: 0x60 1x30
    alert_rule_test:
      - eval_time: 5m
        alertname: TepuiDamageFound
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: Member shop/default-a-0 has found damaged data
              description: The pool's events report the damage and its repair. Check the member's disk.
              runbook_url: docs/monitoring.md#tepuidamagefound
      - eval_time: 70m
        alertname: TepuiDamageFound
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-b-0}
            exp_annotations:
              summary: Member shop/default-b-0 has found damaged data
              description: The pool's events report the damage and its repair. Check the member's disk.
              runbook_url: docs/monitoring.md#tepuidamagefound

  - name: damage is critical only if its repair cannot proceed
    interval: 1m
    input_series:
      - series: tepui_damage_unrepaired{namespace="shop", tepui_dev_pool="default", pod="default-a-0", state="NoOtherCopy"}
        values: 1x30
      - series: tepui_damage_unrepaired{namespace="shop", tepui_dev_pool="default", pod="default-b-0", state="Repairing"}
        values: 1x30
      - series: tepui_damage_unrepaired{namespace="shop", tepui_dev_pool="default", pod="default-c-0", state="Waiting"}
        values: 0x10 1x5 0x10
    alert_rule_test:
      - eval_time: 15m
        alertname: TepuiDamageUnrepaired
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: Member shop/default-a-0 cannot repair damaged data
              description: The pool's condition DataDamaged reports what to do. Delete no volume.
              runbook_url: docs/monitoring.md#tepuidamageunrepaired

  - name: a divergence stays reported across a failover
    interval: 1m
    input_series:
      - series: tepui_group_diverged{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="3"}
        values: 1x4 stale
      - series: tepui_group_diverged{namespace="shop", tepui_dev_pool="default", pod="default-b-0", group="3"}
        values: _x5 1x5
      - series: tepui_group_diverged{namespace="shop", tepui_dev_pool="other", pod="other-a-0", group="3"}
        values: 0x10
    alert_rule_test:
      - eval_time: 5m
        alertname: TepuiReplicasDiverged
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default}
            exp_annotations:
              summary: Replicas in pool shop/default differ without a majority
              description: Reads can return different results. The pool's condition DataDamaged names the groups.
              runbook_url: docs/monitoring.md#tepuireplicasdiverged

  - name: a failing disk is reported
    interval: 1m
    input_series:
      - series: tepui_disk_failing{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 1x10
      - series: tepui_disk_failing{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 0x10
    alert_rule_test:
      - eval_time: 5m
        alertname: TepuiDiskFailing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: The disk of member shop/default-a-0 is failing
              description: The volume has been damaged repeatedly. Replace it.
              runbook_url: docs/monitoring.md#tepuidiskfailing

  - name: a scrub or a comparison is overdue after the interval
    interval: 1m
    input_series:
      - series: tepui_verification_interval_seconds{namespace="shop", tepui_dev_pool="scrub", pod="scrub-a-0"}
        values: 7200x90
      - series: tepui_scrub_age_seconds{namespace="shop", tepui_dev_pool="scrub", pod="scrub-a-0"}
        values: 7000+60x90
      - series: tepui_comparison_age_seconds{namespace="shop", tepui_dev_pool="scrub", pod="scrub-a-0", group="0"}
        values: 0x90
      - series: tepui_verification_interval_seconds{namespace="shop", tepui_dev_pool="group", pod="group-a-0"}
        values: 7200x90
      - series: tepui_scrub_age_seconds{namespace="shop", tepui_dev_pool="group", pod="group-a-0"}
        values: 0x90
      - series: tepui_comparison_age_seconds{namespace="shop", tepui_dev_pool="group", pod="group-a-0", group="0"}
        values: 7000+60x90
      - series: tepui_verification_interval_seconds{namespace="shop", tepui_dev_pool="timely", pod="timely-a-0"}
        values: 7200x90
      - series: tepui_scrub_age_seconds{namespace="shop", tepui_dev_pool="timely", pod="timely-a-0"}
        values: 7000x90
      - series: tepui_comparison_age_seconds{namespace="shop", tepui_dev_pool="timely", pod="timely-a-0", group="0"}
        values: 7000x90
    alert_rule_test:
      - eval_time: 30m
        alertname: TepuiVerificationOverdue
        exp_alerts: []
      - eval_time: 70m
        alertname: TepuiVerificationOverdue
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: scrub}
            exp_annotations:
              summary: The verification of pool shop/scrub is overdue
              description: Damage can go unnoticed. The pool's condition DataVerified reports the cause.
              runbook_url: docs/monitoring.md#tepuiverificationoverdue
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: group}
            exp_annotations:
              summary: The verification of pool shop/group is overdue
              description: Damage can go unnoticed. The pool's condition DataVerified reports the cause.
              runbook_url: docs/monitoring.md#tepuiverificationoverdue

  - name: slow fsyncs are reported, but not rare outliers or an idle member
    interval: 1m
    input_series:
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-a-0", le="0.1"}
        values: 0+540x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-a-0", le="0.25"}
        values: 0+600x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-a-0", le="+Inf"}
        values: 0+600x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-b-0", le="0.1"}
        values: 0+597x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-b-0", le="0.25"}
        values: 0+600x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-b-0", le="+Inf"}
        values: 0+600x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-c-0", le="0.1"}
        values: 0x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-c-0", le="0.25"}
        values: 0x30
      - series: tepui_raft_log_fsync_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-c-0", le="+Inf"}
        values: 0x30
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiSlowFsync
        exp_alerts: []
      - eval_time: 25m
        alertname: TepuiSlowFsync
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: Raft log fsyncs on member shop/default-a-0 are slow
              description: The 99th percentile is above 100 ms. Every write waits for an fsync on a majority of its replicas. Check the latency and the IOPS limit of the member's volume.
              runbook_url: docs/monitoring.md#tepuislowfsync

  - name: slow commits are reported, but not rare outliers or an idle member
    interval: 1m
    input_series:
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-a-0", le="0.5"}
        values: 0+540x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-a-0", le="1.0"}
        values: 0+600x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-a-0", le="+Inf"}
        values: 0+600x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-b-0", le="0.5"}
        values: 0+597x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-b-0", le="1.0"}
        values: 0+600x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-b-0", le="+Inf"}
        values: 0+600x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-c-0", le="0.5"}
        values: 0x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-c-0", le="1.0"}
        values: 0x30
      - series: tepui_raft_commit_seconds_bucket{namespace="shop", tepui_dev_pool="default", pod="default-c-0", le="+Inf"}
        values: 0x30
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiSlowCommits
        exp_alerts: []
      - eval_time: 25m
        alertname: TepuiSlowCommits
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: Raft commits on member shop/default-a-0 are slow
              description: The 99th percentile is above 500 ms in the replication groups that the member leads. Check fsync latency, write stalls, CPU throttling and the network between the zones.
              runbook_url: docs/monitoring.md#tepuislowcommits

  - name: frequent leader changes are reported once for each group
    interval: 1m
    input_series:
      - series: tepui_raft_leader_changes_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="3"}
        values: 0+1x30
      - series: tepui_raft_leader_changes_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", group="3"}
        values: 0+1x30
    alert_rule_test:
      - eval_time: 15m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts: []
      - eval_time: 25m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, group: "3"}
            exp_annotations:
              summary: Replication group 3 of pool shop/default changes its leader frequently
              description: The leader changed more than 8 times in 15 minutes, and writes wait during each election. Check the members for restarts, CPU throttling, slow fsyncs and packet loss.
              runbook_url: docs/monitoring.md#tepuifrequentleaderchanges

  - name: a rolling restart that moves the leadership six times is not reported
    interval: 1m
    input_series:
      - series: tepui_raft_leader_changes_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="3"}
        values: 7x15 _ 0 1 2 3 4 5x20
      - series: tepui_raft_leader_changes_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0", group="3"}
        values: 7x15 8 9 _ 0 1 2 3x20
      - series: tepui_raft_leader_changes_total{namespace="shop", tepui_dev_pool="default", pod="default-c-0", group="3"}
        values: 7x15 8 9 10 11 _ 0 1x20
      - series: tepui_raft_leader_changes_total{namespace="shop", tepui_dev_pool="default", pod="default-d-0", group="3"}
        values: 7x15 8 9 10 11 12 13x20
    alert_rule_test:
      - eval_time: 22m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts: []
      - eval_time: 27m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts: []
      - eval_time: 29m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts: []
      - eval_time: 31m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts: []
      - eval_time: 35m
        alertname: TepuiFrequentLeaderChanges
        exp_alerts: []

  - name: repeated write stalls and an endless one are reported, but not short ones
    interval: 1m
    input_series:
      - series: tepui_store_write_stall_seconds_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 0+12x30
      - series: tepui_store_write_stall_seconds_total{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 0+1x30
      - series: tepui_store_write_stall_seconds_total{namespace="shop", tepui_dev_pool="default", pod="default-c-0"}
        values: 0x30
      - series: tepui_store_writes_stopped{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 0x20 1 0x9
      - series: tepui_store_writes_stopped{namespace="shop", tepui_dev_pool="default", pod="default-c-0"}
        values: 1x30
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiWriteStalls
        exp_alerts: []
      - eval_time: 25m
        alertname: TepuiWriteStalls
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-a-0}
            exp_annotations:
              summary: RocksDB stalls writes on member shop/default-a-0
              description: Flushes or compactions are behind, so writes to the store wait more than 10% of the time. Check the throughput of the member's volume and its CPU usage.
              runbook_url: docs/monitoring.md#tepuiwritestalls
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, pod: default-c-0}
            exp_annotations:
              summary: RocksDB stalls writes on member shop/default-c-0
              description: Flushes or compactions are behind, so writes to the store wait more than 10% of the time. Check the throughput of the member's volume and its CPU usage.
              runbook_url: docs/monitoring.md#tepuiwritestalls

  - name: the catalogue is named instead of its group number
    interval: 1m
    input_series:
      - series: tepui_raft_has_leader{namespace="shop", tepui_dev_pool="default", pod="default-a-0", group="-1"}
        values: 0x10
      - series: tepui_raft_lag_entries{namespace="shop", pod="default-a-0", group="-1"}
        values: 20000x10
    alert_rule_test:
      - eval_time: 8m
        alertname: TepuiGroupWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, group: "-1"}
            exp_annotations:
              summary: The catalogue of pool shop/default has no leader
              description: The pool's metadata, such as table definitions, cannot be changed. Check that a majority of the members is running and that they can reach each other.
              runbook_url: docs/monitoring.md#tepuigroupwithoutleader
      - eval_time: 8m
        alertname: TepuiReplicaLags
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0, group: "-1"}
            exp_annotations:
              summary: The catalogue on member shop/default-a-0 is 20000 Raft log entries behind
              description: The replica applies entries more slowly than they are committed. Unless the member has just restarted, check its disk and CPU.
              runbook_url: docs/monitoring.md#tepuireplicalags

  - name: a member that stays not ready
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
              summary: Member shop/default-a-0 is not ready
              description: The member cannot serve all requests, so its replication groups may lose quorum if another zone fails. Its log shows what it is waiting for.
              runbook_url: docs/monitoring.md#tepuimembernotready

  - name: a member that is no longer scraped
    interval: 1m
    input_series:
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 1x10 stale
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-b-0"}
        values: 1x200
      - series: tepui_ready{namespace="shop", tepui_dev_pool="default", pod="default-b-0", job="another-release"}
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
              summary: Prometheus scrapes only 1 of the members of pool shop/default
              description: A pod is pending or deleted, or its zone is down. Its replication groups may lose quorum if another zone fails. Check the pods and their events.
              runbook_url: docs/monitoring.md#tepuimembergone
      # The alert keeps firing.
      - eval_time: 90m
        alertname: TepuiMemberGone
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default}
            exp_annotations:
              summary: Prometheus scrapes only 1 of the members of pool shop/default
              description: A pod is pending or deleted, or its zone is down. Its replication groups may lose quorum if another zone fails. Check the pods and their events.
              runbook_url: docs/monitoring.md#tepuimembergone
      # The pool has been scaled in.
      - eval_time: 110m
        alertname: TepuiMemberGone
        exp_alerts: []

  - name: a pool that is not Ready is named once, although two operator replicas report it
    interval: 1m
    input_series:
      - series: tepui_operator_pool_ready{namespace="tepui-system", job="tepui", pod="one", pool_namespace="shop", pool="default"}
        values: 1x10 0x40
      - series: tepui_operator_pool_ready{namespace="tepui-system", job="tepui", pod="two", pool_namespace="shop", pool="default"}
        values: 1x10 0x40
      - series: tepui_operator_pool_ready{namespace="tepui-system", job="tepui", pod="one", pool_namespace="lab", pool="default"}
        values: 1x50
      - series: tepui_operator_pool_ready{namespace="tepui-system", job="tepui", pod="one", pool_namespace="restarting", pool="default"}
        values: 1x10 0x10 1x30
    alert_rule_test:
      - eval_time: 20m
        alertname: TepuiPoolNotReady
        exp_alerts: []
      - eval_time: 30m
        alertname: TepuiPoolNotReady
        exp_alerts:
          - exp_labels: {severity: critical, namespace: tepui-system, job: tepui, pool_namespace: shop, pool: default}
            exp_annotations:
              summary: Pool shop/default is not Ready
              description: The operator has reported this for 15 minutes. To see why, run kubectl -n shop describe storagepool default.
              runbook_url: docs/monitoring.md#tepuipoolnotready

  - name: lost data is reported at the first evaluation, and once for both operator replicas
    interval: 1m
    input_series:
      - series: tepui_operator_pool_data_lost{namespace="tepui-system", job="tepui", pod="one", pool_namespace="shop", pool="default"}
        values: 0x4 1x2
      - series: tepui_operator_pool_data_lost{namespace="tepui-system", job="tepui", pod="two", pool_namespace="shop", pool="default"}
        values: 0x4 1x2
      - series: tepui_operator_pool_data_lost{namespace="tepui-system", job="tepui", pod="one", pool_namespace="lab", pool="default"}
        values: 0x7
    alert_rule_test:
      - eval_time: 4m
        alertname: TepuiDataLost
        exp_alerts: []
      - eval_time: 5m
        alertname: TepuiDataLost
        exp_alerts:
          - exp_labels: {severity: critical, namespace: tepui-system, job: tepui, pool_namespace: shop, pool: default}
            exp_annotations:
              summary: Pool shop/default has lost its data
              description: All its members are empty. Delete nothing, because the previous volumes may still exist. The pool's condition Ready reports what to do.
              runbook_url: docs/monitoring.md#tepuidatalost

  - name: an open pool is reported until it is closed
    interval: 1m
    input_series:
      - series: tepui_operator_pool_open{namespace="tepui-system", job="tepui", pod="one", pool_namespace="shop", pool="default"}
        values: 1x9 0x5
      - series: tepui_operator_pool_open{namespace="tepui-system", job="tepui", pod="one", pool_namespace="lab", pool="default"}
        values: 0x15
    alert_rule_test:
      - eval_time: 6m
        alertname: TepuiPoolOpen
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui, pool_namespace: shop, pool: default}
            exp_annotations:
              summary: Pool shop/default admits unauthenticated clients
              description: Every client that reaches it can read and delete its tables. Set spec.authentication to Required.
              runbook_url: docs/monitoring.md#tepuipoolopen
      - eval_time: 10m
        alertname: TepuiPoolOpen
        exp_alerts: []

  - name: a change is stuck only while it makes no progress
    interval: 1m
    input_series:
      - series: tepui_operator_pool_change_progress_timestamp_seconds{namespace="tepui-system", job="tepui", pod="one", pool_namespace="shop", pool="default"}
        values: 0x90
      - series: tepui_operator_pool_change_progress_timestamp_seconds{namespace="tepui-system", job="tepui", pod="one", pool_namespace="lab", pool="default"}
        values: 0x40 2400x50
    alert_rule_test:
      - eval_time: 60m
        alertname: TepuiPoolChangeStuck
        exp_alerts: []
      - eval_time: 70m
        alertname: TepuiPoolChangeStuck
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui, pool_namespace: shop, pool: default}
            exp_annotations:
              summary: A change of pool shop/default is stuck
              description: A change of zones or volumes has made no progress for an hour. To see why, run kubectl -n shop describe storagepool default.
              runbook_url: docs/monitoring.md#tepuipoolchangestuck

  - name: pools that cannot grow, and unprotected pools
    interval: 1m
    input_series:
      - series: tepui_operator_pool_growth_blocked{namespace="tepui-system", job="tepui", pool_namespace="shop", pool="default", reason="MembersPending"}
        values: 1x70
      - series: tepui_operator_pool_growth_blocked{namespace="tepui-system", job="tepui", pool_namespace="lab", pool="default", reason="LimitReached"}
        values: 1x70
      - series: tepui_operator_pool_copies{namespace="tepui-system", job="tepui", pool_namespace="shop", pool="default"}
        values: 1x30 3x40
      - series: tepui_operator_pool_copies{namespace="tepui-system", job="tepui", pool_namespace="lab", pool="default"}
        values: 1x70
      - series: tepui_operator_pool_object_store_configured{namespace="tepui-system", job="tepui", pool_namespace="shop", pool="default"}
        values: 0x70
      - series: tepui_operator_pool_object_store_configured{namespace="tepui-system", job="tepui", pool_namespace="lab", pool="default"}
        values: 0x70
      - series: tepui_table_items{namespace="shop", tepui_dev_pool="default", table="orders"}
        values: 5x70
      - series: tepui_table_items{namespace="lab", tepui_dev_pool="default", table="orders"}
        values: 0x70
    alert_rule_test:
      - eval_time: 11m
        alertname: TepuiPoolCannotGrow
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui, pool_namespace: shop, pool: default, reason: MembersPending}
            exp_annotations:
              summary: Pool shop/default cannot grow (MembersPending)
              description: The cluster lacks nodes, quota or storage. The condition GrowthBlocked names the obstacle.
              runbook_url: docs/monitoring.md#tepuipoolcannotgrow
      - eval_time: 11m
        alertname: TepuiPoolAtMaximum
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui, pool_namespace: lab, pool: default}
            exp_annotations:
              summary: Pool lab/default needs more cells than it may have
              description: The condition GrowthBlocked names the limit to raise. Writes fail when the volumes are full.
              runbook_url: docs/monitoring.md#tepuipoolatmaximum
      - eval_time: 61m
        alertname: TepuiSingleCopy
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui, pool_namespace: lab, pool: default}
            exp_annotations:
              summary: Pool lab/default has one copy of its data
              description: The loss of a node stops it, and the loss of a volume loses data. Give it three nodes and three zones.
              runbook_url: docs/monitoring.md#tepuisinglecopy
      - eval_time: 61m
        alertname: TepuiNoObjectStore
        exp_alerts:
          - exp_labels: {severity: warning, namespace: tepui-system, job: tepui, pool_namespace: shop, pool: default}
            exp_annotations:
              summary: Pool shop/default has data but no object store
              description: Its tables can have neither backups nor point-in-time recovery. Set spec.objectStore.
              runbook_url: docs/monitoring.md#tepuinoobjectstore

  - name: an operator that is no longer scraped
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
              summary: Prometheus scrapes no Tepui operator
              description: Pools keep serving, but tables cannot be created or changed, and repairs stop. Check the operator's pod and the scrape configuration.
              runbook_url: docs/monitoring.md#tepuioperatorgone

  - name: a lagging replica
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
              summary: Replication group 3 on member shop/default-a-0 is 20000 Raft log entries behind
              description: The replica applies entries more slowly than they are committed. Unless the member has just restarted, check its disk and CPU.
              runbook_url: docs/monitoring.md#tepuireplicalags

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
              summary: The volume of member shop/default-a-0 has 1GiB of free space
              description: Less than 15% of the volume is free. Expand the volumes, unless kubectl tepui status reports that other data fills the disk.
              runbook_url: docs/monitoring.md#tepuidiskfillsup
      - eval_time: 22m
        alertname: TepuiDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: The volume of member shop/default-a-0 is almost full
              description: A replication group rejects writes that add data if a majority of its members is low on space. The condition StorageLow reports whether to expand the volumes or to remove other data from the disk.
              runbook_url: docs/monitoring.md#tepuidiskalmostfull

  - name: a slow disk that stalls
    interval: 1m
    input_series:
      - series: tepui_disk_fault{namespace="shop", pod="default-a-0", state="slow"}
        values: 0 1 1 0
      - series: tepui_disk_fault{namespace="shop", pod="default-a-0", state="stalled"}
        values: 0 0 0 1
    alert_rule_test:
      - eval_time: 2m
        alertname: TepuiDiskUnresponsive
        exp_alerts: []
      - eval_time: 3m
        alertname: TepuiDiskUnresponsive
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: The disk of member shop/default-a-0 is stalled or slow
              description: Members with faster disks take over if they have quorum. Check the volume and its node.
              runbook_url: docs/monitoring.md#tepuidiskunresponsive

  - name: block cache
    interval: 1m
    input_series:
      - series: tepui_store_index_bytes{namespace="shop", pod="default-a-0"}
        values: 190x9 210x80
      - series: tepui_store_index_capacity_bytes{namespace="shop", pod="default-a-0"}
        values: 200x90
      - series: tepui_store_needed_memory_bytes{namespace="shop", pod="default-a-0"}
        values: 2147483648x90
    alert_rule_test:
      - eval_time: 60m
        alertname: TepuiBlockCacheTooSmall
        exp_alerts: []
      - eval_time: 80m
        alertname: TepuiBlockCacheTooSmall
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: Member shop/default-a-0 needs 2GiB of memory for its data
              description: Its index and filter blocks do not fit the block cache, so reading an item takes several disk reads. Raise the memory, or add the cells that the pool's condition MemoryLow names.
              runbook_url: docs/monitoring.md#tepuiblockcachetoosmall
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
              summary: Vector indexes on member shop/default-b-0 use 41MiB of memory
              description: This is more than 80% of the limit, so the backfill of new vector indexes pauses. At 90%, writes that contain vectors are rejected. Add vector memory or cells.
              runbook_url: docs/monitoring.md#tepuivectormemoryfillsup
      - eval_time: 14m
        alertname: TepuiVectorsDoNotFit
        exp_alerts: []
      - eval_time: 22m
        alertname: TepuiVectorsDoNotFit
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, pod: default-b-0}
            exp_annotations:
              summary: Vector indexes do not fit into the memory of member shop/default-b-0
              description: Searches of these indexes are slow or fail, and writes that contain vectors are rejected. Add vector memory or cells.
              runbook_url: docs/monitoring.md#tepuivectorsdonotfit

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
              summary: The api certificate of pool shop/default expires in 6d 23h 40m 0s
              description: The certificate has not been renewed, or the members cannot load the new one. TLS connections fail when it expires. Check the pool's condition TLSReady.
              runbook_url: docs/monitoring.md#tepuicertificateends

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
              summary: A transaction on member shop/default-a-0 has been unfinished for 1m 0s
              description: Its items stay locked until the replication group of its first item has a leader. Check for groups without a leader.
              runbook_url: docs/monitoring.md#tepuitransactionsunfinished
      - eval_time: 10m
        alertname: TepuiExpiryLags
        exp_alerts: []
      - eval_time: 18m
        alertname: TepuiExpiryLags
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, pod: default-a-0}
            exp_annotations:
              summary: TTL expiry on member shop/default-a-0 is 15m 0s behind
              description: Expired items remain readable until they are deleted. Check whether spec.timeToLive of the StoragePool pauses the sweeps or limits their rate too much.
              runbook_url: docs/monitoring.md#tepuiexpirylags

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
              summary: Background task transaction-recovery on member shop/default-a-0 has not succeeded for 20m 0s
              description: The task hangs or keeps failing. Search the pod's log for task=transaction-recovery.
              runbook_url: docs/monitoring.md#tepuibackgroundtaskstalled

  - name: peer regions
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
              summary: Pool shop/default cannot reach region eu-west-1
              description: Both regions keep serving, and replication resumes when the link is restored. Check status.regions of the StoragePool.
              runbook_url: docs/monitoring.md#tepuiregionunreachable
      - eval_time: 12m
        alertname: TepuiRegionBehind
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiRegionBehind
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, region: eu-west-1}
            exp_annotations:
              summary: Replication from pool shop/default to region eu-west-1 is 15m 0s behind
              description: Reads in that region return stale data, and the backlog uses disk space in this pool. Check the link and status.replicas of the Tables.
              runbook_url: docs/monitoring.md#tepuiregionbehind

  - name: a stalled migration, whose problem and leader change
    interval: 1m
    input_series:
      - series: tepui_migration_problem{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", reason="Throttled"}
        values: 1x5 stale
      - series: tepui_migration_problem{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="orders", reason="AccessDenied"}
        values: _x6 1x14
      - series: tepui_migration_problem{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="users", reason="SourceWrittenAfterCutover"}
        values: 1x20
      - series: tepui_migration_problem{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="carts", reason="Throttled"}
        values: 1x5 stale
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiMigrationStalled
        exp_alerts: []
      - eval_time: 12m
        alertname: TepuiMigrationStalled
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: The migration of table orders in pool shop/default is stalled
              description: The table no longer follows its source, or the source no longer follows the table. Fix the cause in status.migration.problem of the Table.
              runbook_url: docs/monitoring.md#tepuimigrationstalled

  - name: a migration that lags in either direction, but not during its copy
    interval: 1m
    input_series:
      - series: tepui_migration_phase{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", phase="Following"}
        values: 1x20
      - series: tepui_migration_lag_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 400x20
      - series: tepui_migration_phase{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="carts", phase="Copying"}
        values: 1x20
      - series: tepui_migration_lag_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="carts"}
        values: Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf
      - series: tepui_migration_phase{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="users", phase="CutOver"}
        values: 1x20
      - series: tepui_migration_reverse_lag_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="users"}
        values: 400x20
      - series: tepui_migration_phase{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="items", phase="Following"}
        values: 1x20
      - series: tepui_migration_lag_seconds{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="items"}
        values: 2x20
    alert_rule_test:
      - eval_time: 9m
        alertname: TepuiMigrationLags
        exp_alerts: []
      - eval_time: 12m
        alertname: TepuiMigrationLags
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: The migration of table orders in pool shop/default is more than five minutes behind
              description: A cutover or a rollback would have to wait for the backlog. Check status.migration of the Table, the load of the pool and the capacity of the source.
              runbook_url: docs/monitoring.md#tepuimigrationlags
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: users}
            exp_annotations:
              summary: The migration of table users in pool shop/default is more than five minutes behind
              description: A cutover or a rollback would have to wait for the backlog. Check status.migration of the Table, the load of the pool and the capacity of the source.
              runbook_url: docs/monitoring.md#tepuimigrationlags

  - name: a source that is written after the cutover
    interval: 1m
    input_series:
      - series: tepui_migration_phase{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", phase="CutOver"}
        values: 1x20
      - series: tepui_migration_source_still_written{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 0x5 1x14
      - series: tepui_migration_phase{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="carts", phase="Draining"}
        values: 1x20
      - series: tepui_migration_source_still_written{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="carts"}
        values: 1x20
    alert_rule_test:
      - eval_time: 4m
        alertname: TepuiMigrationSourceWritten
        exp_alerts: []
      - eval_time: 7m
        alertname: TepuiMigrationSourceWritten
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: The source of table orders in pool shop/default was written after the cutover
              description: Those writes do not reach the table. Find the client that still uses the source, and point it to the table.
              runbook_url: docs/monitoring.md#tepuimigrationsourcewritten

  - name: late changes that a migration has not applied
    interval: 1m
    input_series:
      - series: tepui_migration_problem{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", reason="LateChangesNotApplied"}
        values: _x5 1x20
    alert_rule_test:
      - eval_time: 4m
        alertname: TepuiMigrationChangesNotApplied
        exp_alerts: []
      - eval_time: 7m
        alertname: TepuiMigrationChangesNotApplied
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: Table orders in pool shop/default lacks writes from before its cutover
              description: Check the items in status.migration.problem of the Table. They may be newer, so do not replay the writes.
              runbook_url: docs/monitoring.md#tepuimigrationchangesnotapplied
      - eval_time: 20m
        alertname: TepuiMigrationStalled
        exp_alerts: []

  - name: anti-entropy between regions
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
              summary: Anti-entropy has not verified region eu-west-1 against pool shop/default for 2d 1h 0m 0s
              description: The regions may have diverged. Tombstones of deleted items use disk space until a run finds no missing items. Check status.replicas of the Tables.
              runbook_url: docs/monitoring.md#tepuiregionunequal

  # Two years are 63072000 seconds. The pool already trusts the next CA of ap-south-1.
  - name: certificate authorities of regions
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
              summary: Pool shop/default does not trust the CA that region eu-west-1 will use in 181d 23h 59m 0s
              description: Replication stops when that region rotates its certificate authority (CA). Copy its current ca.crt to the Secret that spec.peers names for it.
              runbook_url: docs/monitoring.md#tepuiregionauthorityunknown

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
              summary: The sink mail of table orders in pool shop/default is 10m 0s behind
              description: Undelivered changes are retained and use disk space. For a sink, check status.streamSinks of the Table. For an index, check for replication groups without a leader.
              runbook_url: docs/monitoring.md#tepuichangeswait
      - eval_time: 9m
        alertname: TepuiChangesLost
        exp_alerts: []
      - eval_time: 15m
        alertname: TepuiChangesLost
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: The sink mail of table orders in pool shop/default has dropped changes
              description: The changes reached the sink's maximum record age, or the sink was removed, before they were delivered. Resynchronize the receiver from the table.
              runbook_url: docs/monitoring.md#tepuichangeslost
      - eval_time: 15m
        alertname: TepuiDeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: The sink mail of table orders in pool shop/default has produced dead letters
              description: The receiver did not accept changes, so they were sent to the dead-letter target. Repair the receiver, and then resend them.
              runbook_url: docs/monitoring.md#tepuideadletters

  - name: consumers of changes whose first failure precedes the first scrape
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
              summary: The sink mail of table orders in pool shop/default has dropped changes
              description: The changes reached the sink's maximum record age, or the sink was removed, before they were delivered. Resynchronize the receiver from the table.
              runbook_url: docs/monitoring.md#tepuichangeslost
      - eval_time: 15m
        alertname: TepuiDeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, kind: sink, consumer: mail}
            exp_annotations:
              summary: The sink mail of table orders in pool shop/default has produced dead letters
              description: The receiver did not accept changes, so they were sent to the dead-letter target. Repair the receiver, and then resend them.
              runbook_url: docs/monitoring.md#tepuideadletters
      - eval_time: 40m
        alertname: TepuiDeadLetters
        exp_alerts: []

  - name: consumers of changes with old failures, and a failed scrape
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

  - name: an archive that stalls in one group and is finally discarded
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
              summary: The latest recovery point of table orders in pool shop/default is 20m 0s old
              description: The table's changes are not reaching the object store, so the RPO grows and the backlog uses disk space. Check the Table's conditions and the object store.
              runbook_url: docs/monitoring.md#tepuirecoverylags
      - eval_time: 40m
        alertname: TepuiRecoveryRestarted
        exp_alerts: []
      - eval_time: 45m
        alertname: TepuiRecoveryRestarted
        exp_alerts:
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: The PITR window of table orders in pool shop/default has a new gap
              description: The table cannot be restored to some points in time, because the archive backlog grew too large or objects are missing. Check the object store.
              runbook_url: docs/monitoring.md#tepuirecoveryrestarted
          - exp_labels: {severity: critical, namespace: shop, tepui_dev_pool: default, table: new}
            exp_annotations:
              summary: The PITR window of table new in pool shop/default has a new gap
              description: The table cannot be restored to some points in time, because the archive backlog grew too large or objects are missing. Check the object store.
              runbook_url: docs/monitoring.md#tepuirecoveryrestarted
      - eval_time: 9m
        alertname: TepuiBackupHangs
        exp_alerts: []
      - eval_time: 20m
        alertname: TepuiBackupHangs
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders}
            exp_annotations:
              summary: A backup of table orders in pool shop/default is still incomplete after 1h 10m 0s
              description: Uploads to the object store fail and are being retried. Check the object store.
              runbook_url: docs/monitoring.md#tepuibackuphangs

  - name: schedules whose backups are not created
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
              summary: BackupSchedules are not Ready (1 affected)
              description: Their latest backup cannot be created, or their schedule is invalid. To find them, run kubectl get backupschedules --all-namespaces.
              runbook_url: docs/monitoring.md#tepuischeduledbackupsfail

  - name: backups that fail verification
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
              summary: Backup verification failed for BackupSchedules (2 affected)
              description: A test restore failed or was incomplete, so recent backups may be unusable. Check the condition BackupsVerified of the BackupSchedules.
              runbook_url: docs/monitoring.md#tepuibackupprooffails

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
              summary: Requests to pool shop/default fail with InternalServerError
              description: More than 1% of requests fail with a server error. Check for replication groups without a leader, and search the members' logs for WARN and ERROR.
              runbook_url: docs/monitoring.md#tepuirequestsfail

  - name: throttled tables, and tables near their maximum capacity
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
              summary: Table orders in pool shop/default is throttled
              description: Reads or writes are throttled at a rate of 1 per second, with the reason TableWriteProvisionedThroughputExceeded. Raise the capacity, or enable autoscaling.
              runbook_url: docs/monitoring.md#tepuitablethrottled
      - eval_time: 10m
        alertname: TepuiTableAtMaximum
        exp_alerts: []
      - eval_time: 30m
        alertname: TepuiTableAtMaximum
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, units: write}
            exp_annotations:
              summary: Table orders in pool shop/default uses more than 90% of its maximum write capacity
              description: It consumes 95 units per second, and is throttled if the load exceeds the maximum. Raise the maximum, or reduce the load.
              runbook_url: docs/monitoring.md#tepuitableatmaximum

  - name: an overloaded pool is not reported as a table without capacity
    interval: 1m
    input_series:
      - series: tepui_admission_rejections_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", cause="hot_key"}
        values: 0x10 0+60x30
      - series: tepui_admission_rejections_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock", cause="timeout"}
        values: 0x10 0+60x5 300x25
      - series: tepui_throttle_events_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", index="", reason="TableWriteKeyRangeThroughputExceeded"}
        values: 0x10 0+60x30
    alert_rule_test:
      - eval_time: 20m
        alertname: TepuiPoolOverloaded
        exp_alerts: []
      - eval_time: 35m
        alertname: TepuiPoolOverloaded
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, tepui_dev_pool: default, table: orders, cause: hot_key}
            exp_annotations:
              summary: Pool shop/default cannot serve all requests for table orders
              description: Overloaded members reject 1 requests per second, with the cause hot_key. Add cells, or spread the load if the cause is a hot key.
              runbook_url: docs/monitoring.md#tepuipooloverloaded
      - eval_time: 35m
        alertname: TepuiTableThrottled
        exp_alerts: []

  - name: capacity per table and namespace, across two members and two pools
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
      - series: tepui_table_bytes{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*", group="0"}
        values: 1000x20
      # The group's previous leader.
      - series: tepui_table_bytes{namespace="shop", tepui_dev_pool="default", pod="default-b-0", table="*", group="0"}
        values: 1000x10 stale
      - series: tepui_index_bytes{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="*", index="", group="0"}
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
