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
  schedule: "30 2 * * *"
  keep: {days: 2}
status:
  lastScheduleDateTime: "2026-11-23T02:30:00Z"
