apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: orders-nightly-proof, namespace: shop}
spec:
  tableName: orders-nightly-proof
  restoreFrom: {backupRef: {name: orders-nightly-20261123-0230}}
status:
  conditions:
  - {type: Ready, status: "False", reason: NameInUse, message: "Another resource owns the table.", lastTransitionTime: "2026-11-23T11:50:00Z"}
  - {type: Stalled, status: "True", reason: NameInUse, message: "Another resource owns the table.", lastTransitionTime: "2026-11-23T11:50:00Z"}
