# Unit tests of the rules that look at several days. Evaluating them once per hour keeps the tests fast.
rule_files:
  - ../../../../../helm/tepui/alerts/tepui.yaml
evaluation_interval: 1h
tests:
  - name: a pool that grows towards its bounds, one that grows slowly, and one after an import
    interval: 5m
    input_series:
      - series: tepui_disk_own_bytes{namespace="shop", tepui_dev_pool="default", pod="default-a-0"}
        values: 0+1x700
      - series: tepui_disk_own_bytes{namespace="slow", tepui_dev_pool="default", pod="default-a-0"}
        values: 0+0.5x700
      - series: tepui_disk_own_bytes{namespace="lab", tepui_dev_pool="default", pod="default-a-0"}
        values: 0x620 2000x80
      - series: tepui_operator_pool_capacity_bytes{namespace="tepui-system", pool_namespace="shop", pool="default"}
        values: 3000x700
      - series: tepui_operator_pool_capacity_bytes{namespace="tepui-system", pool_namespace="slow", pool="default"}
        values: 3000x700
      - series: tepui_operator_pool_capacity_bytes{namespace="tepui-system", pool_namespace="lab", pool="default"}
        values: 3000x700
    alert_rule_test:
      - eval_time: 56h
        alertname: TepuiPoolFullInAWeek
        exp_alerts:
          - exp_labels: {severity: warning, pool_namespace: shop, pool: default}
            exp_annotations:
              summary: Pool shop/default will reach its bounds within a week
              description: >-
                At the rate of the last two days, its data will fill the most cells and the largest volumes that its spec
                allows. kubectl tepui status shows what each table occupies.
              runbook_url: docs/monitoring.md#tepuipoolfullinaweek
