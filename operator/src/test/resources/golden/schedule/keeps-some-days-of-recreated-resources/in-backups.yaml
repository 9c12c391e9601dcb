- apiVersion: tepui.dev/v1alpha1
  kind: Backup
  metadata: {name: orders-nightly-20261119-0230, namespace: shop, uid: "u19", creationTimestamp: "2026-11-23T11:59:00Z"}
  spec: {tableName: orders, backupName: orders-nightly-20261119-0230}
  status:
    backupCreationDateTime: "2026-11-19T02:30:00Z"
    itemCount: 3
    backupDateTime: "2026-11-19T02:30:03Z"
    conditions:
    - {type: Ready, status: "True", reason: Available, message: "ok"}
- apiVersion: tepui.dev/v1alpha1
  kind: Backup
  metadata: {name: orders-nightly-20261120-0230, namespace: shop, uid: "u20", creationTimestamp: "2026-11-23T11:59:00Z"}
  spec: {tableName: orders, backupName: orders-nightly-20261120-0230}
  status:
    backupCreationDateTime: "2026-11-20T02:30:00Z"
    itemCount: 3
    backupDateTime: "2026-11-20T02:30:03Z"
    conditions:
    - {type: Ready, status: "True", reason: Available, message: "ok"}
- apiVersion: tepui.dev/v1alpha1
  kind: Backup
  metadata: {name: orders-nightly-20261122-0230, namespace: shop, uid: "u22", creationTimestamp: "2026-11-23T11:59:00Z"}
  spec: {tableName: orders, backupName: orders-nightly-20261122-0230}
  status:
    backupCreationDateTime: "2026-11-22T02:30:00Z"
    itemCount: 3
    backupDateTime: "2026-11-22T02:30:03Z"
    conditions:
    - {type: Ready, status: "True", reason: Available, message: "ok"}
- apiVersion: tepui.dev/v1alpha1
  kind: Backup
  metadata: {name: orders-nightly-20261123-0230, namespace: shop, uid: "u23", creationTimestamp: "2026-11-23T11:59:00Z"}
  spec: {tableName: orders, backupName: orders-nightly-20261123-0230}
  status:
    backupCreationDateTime: "2026-11-23T02:30:00Z"
    itemCount: 3
    backupDateTime: "2026-11-23T02:30:03Z"
    conditions:
    - {type: Ready, status: "True", reason: Available, message: "ok"}
