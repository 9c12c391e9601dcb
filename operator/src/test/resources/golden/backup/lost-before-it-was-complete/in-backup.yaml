apiVersion: tepui.dev/v1alpha1
kind: Backup
metadata:
  name: before-migration
  namespace: shop
  uid: backup-uid
  generation: 1
spec:
  tableName: orders
  backupName: before-migration
status:
  ackResourceMetadata: {arn: "arn:aws:dynamodb:us-east-1:000000000000:table/orders/backup/01763990000000-0a1b2c3d", ownerAccountID: "000000000000", region: us-east-1}
  backupStatus: CREATING
  backupDateTime: "2025-11-24T13:13:22Z"
  itemCount: 3
  observedGeneration: 1
