apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 1
  deletionTimestamp: "2026-11-23T11:59:00Z"
spec:
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
  deletionProtectionEnabled: false
