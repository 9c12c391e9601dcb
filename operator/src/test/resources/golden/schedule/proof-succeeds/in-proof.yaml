apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: orders-nightly-proof, namespace: shop, creationTimestamp: "2026-11-23T11:45:00Z"}
spec:
  tableName: orders-nightly-proof
  restoreFrom: {backupRef: {name: orders-nightly-20261123-0230}}
status:
  itemCount: 3
  conditions:
  - {type: Ready, status: "True", reason: Active, message: ok, lastTransitionTime: "2026-11-23T11:59:59Z"}
