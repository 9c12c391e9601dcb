# Unit tests of examples/prices.yaml, which needs the chart's rules.
rule_files:
  - tepui.yaml
  - prices.yaml
evaluation_interval: 1m
tests:
  - name: on-demand tables are charged for consumed units, provisioned tables for their capacity, and both for storage
    interval: 1m
    input_series:
      - series: tepui_consumed_read_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders", index=""}
        values: 0+60000x40
      - series: tepui_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 0+6000x40
      - series: tepui_consumed_write_units_total{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock"}
        values: 0+6000x40
      - series: tepui_provisioned_read_units{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock", index=""}
        values: 500x40
      - series: tepui_provisioned_write_units{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="stock", index=""}
        values: 200x40
      - series: tepui_table_bytes{namespace="shop", tepui_dev_pool="default", pod="default-a-0", table="orders"}
        values: 730000000000x40
    promql_expr_test:
      # 3.6 million units read at 0.10, 0.36 million written at 0.50.
      - expr: round(namespace:tepui_cost:per_hour{of="on demand"}, 0.0001)
        eval_time: 20m
        exp_samples:
          - labels: '{namespace="shop", of="on demand"}'
            value: 0.54
      - expr: round(namespace:tepui_cost:per_hour{of="provisioned"}, 0.0001)
        eval_time: 20m
        exp_samples:
          - labels: '{namespace="shop", of="provisioned"}'
            value: 0.15
      - expr: round(namespace:tepui_cost:per_hour{of="storage"}, 0.0001)
        eval_time: 20m
        exp_samples:
          - labels: '{namespace="shop", of="storage"}'
            value: 0.2
      # The monthly query of docs/monitoring.md, shortened to 20 minutes.
      - expr: round(sum by (namespace) (sum_over_time(namespace:tepui_cost:per_hour[19m:5m])) / 12, 0.0001)
        eval_time: 30m
        exp_samples:
          - labels: '{namespace="shop"}'
            value: 0.2967
  - name: the tables of a shared pool are charged to their tenants
    interval: 1m
    input_series:
      - series: tepui_consumed_read_units_total{namespace="platform", tepui_dev_pool="shared", pod="shared-a-0", table="shop/orders", index=""}
        values: 0+60000x40
      - series: tepui_provisioned_read_units{namespace="platform", tepui_dev_pool="shared", pod="shared-a-0", table="web/orders", index=""}
        values: 500x40
      - series: tepui_provisioned_write_units{namespace="platform", tepui_dev_pool="shared", pod="shared-a-0", table="web/orders", index=""}
        values: 200x40
      - series: tepui_table_bytes{namespace="platform", tepui_dev_pool="shared", pod="shared-a-0", table="shop/orders"}
        values: 730000000000x40
    promql_expr_test:
      - expr: round(sum by (namespace) (namespace:tepui_cost:per_hour), 0.0001)
        eval_time: 20m
        exp_samples:
          - labels: '{namespace="shop"}'
            value: 0.56
          - labels: '{namespace="web"}'
            value: 0.15
