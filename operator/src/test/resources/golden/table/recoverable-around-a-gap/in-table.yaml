apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 2
spec:
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
  continuousBackups: {pointInTimeRecoveryEnabled: true, recoveryPeriodInDays: 7}
status:
  tableID: b5a3c9d2
  continuousBackups: {recoveryPeriodInDays: 7, earliestRestorableDateTime: "2026-11-16T11:56:00Z", latestRestorableDateTime: "2026-11-23T11:55:00Z"}
