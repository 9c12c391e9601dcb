# Prometheus recording rules for chargeback. They compute the cost of each namespace from prices that you set.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: tepui-prices
spec:
  # Without the Prometheus operator, use the content of spec as a rule file.
  groups:
    - name: tepui-prices
      rules:
        # Enter your prices, in any currency. The price of one million units consumed by an on-demand table:
        - {record: "tepui:price:million_units", labels: {units: read}, expr: "0.10"}
        - {record: "tepui:price:million_units", labels: {units: write}, expr: "0.50"}
        # The price of one provisioned unit per hour:
        - {record: "tepui:price:unit_hour", labels: {units: read}, expr: "0.0001"}
        - {record: "tepui:price:unit_hour", labels: {units: write}, expr: "0.0005"}
        # The price of one gigabyte of items and index entries per month:
        - {record: "tepui:price:gigabyte_month", expr: "0.20"}

        # The hourly cost of each namespace at its current usage. docs/monitoring.md has the query for a month.
        - record: namespace:tepui_cost:per_hour
          labels: {of: on demand}
          expr: |
            sum by (namespace) (
              label_replace(
                table:tepui_consumed_units:rate5m unless table:tepui_provisioned_units:max,
                "namespace", "$1", "table", "(.+)/.+")
                * on (units) group_left () tepui:price:million_units
            ) * 3600 / 1e6
        - record: namespace:tepui_cost:per_hour
          labels: {of: provisioned}
          expr: |
            sum by (namespace) (namespace:tepui_provisioned_units:sum * on (units) group_left () tepui:price:unit_hour)
        - record: namespace:tepui_cost:per_hour
          labels: {of: storage}
          expr: namespace:tepui_stored_bytes:sum / 1e9 / 730 * on () group_left () tepui:price:gigabyte_month
