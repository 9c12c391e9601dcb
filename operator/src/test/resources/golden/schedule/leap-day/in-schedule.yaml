apiVersion: tepui.dev/v1alpha1
kind: BackupSchedule
metadata:
  name: orders-nightly
  namespace: shop
  uid: schedule-uid
  generation: 1
  creationTimestamp: "2026-11-01T00:00:00Z"
spec:
  tableName: orders
  schedule: "0 0 29 2 *"
