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
