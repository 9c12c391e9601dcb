---
apiVersion: "tepui.dev/v1alpha1"
kind: "Backup"
metadata:
  annotations:
    tepui.dev/created-by-request: "2026-12-23T14:05:00Z"
  name: "orders-20261223-140500"
  namespace: "shop"
spec:
  backupName: "orders-20261223-140500"
  poolRef:
    name: "default"
  tableName: "Orders_v2"
