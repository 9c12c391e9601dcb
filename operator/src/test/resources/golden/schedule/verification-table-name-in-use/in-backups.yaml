- apiVersion: tepui.dev/v1alpha1
  kind: Backup
  metadata: {name: orders-nightly-20261123-0230, namespace: shop, uid: "u23", creationTimestamp: "2026-11-23T02:30:00Z"}
  spec: {tableName: orders, backupName: orders-nightly-20261123-0230}
  status:
    itemCount: 3
    backupDateTime: "2026-11-23T02:30:03Z"
    conditions:
    - {type: Ready, status: "True", reason: Available, message: "ok"}
