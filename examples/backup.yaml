# An on-demand backup. It outlives the table, and is deleted seven days after the Backup resource.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: invoices
spec:
  tableName: invoices
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: invoiceId
      attributeType: "S"
  keySchema:
    - attributeName: invoiceId
      keyType: HASH
  # Also enables point-in-time recovery (PITR) to any second of the last week. The pool needs an object store.
  continuousBackups:
    pointInTimeRecoveryEnabled: true
    recoveryPeriodInDays: 7
---
apiVersion: tepui.dev/v1alpha1
kind: Backup
metadata:
  name: invoices-before-migration
  # annotations: {tepui.dev/deletion-policy: retain}   # keeps the backup when this resource is deleted
spec:
  tableName: invoices
  backupName: invoices-before-migration
