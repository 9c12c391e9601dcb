---
apiVersion: "tepui.dev/v1alpha1"
kind: "Table"
metadata:
  annotations:
    tepui.dev/created-by-request: "2026-12-23T14:05:00Z"
  name: "orders-restored-20261223-140500"
  namespace: "shop"
spec:
  attributeDefinitions:
  - attributeName: "pk"
    attributeType: "S"
  - attributeName: "day"
    attributeType: "N"
  billingMode: "PAY_PER_REQUEST"
  globalSecondaryIndexes:
  - indexName: "by-day"
    keySchema:
    - attributeName: "day"
      keyType: "HASH"
    projection:
      projectionType: "ALL"
  keySchema:
  - attributeName: "pk"
    keyType: "HASH"
  poolRef:
    name: "default"
  restoreFrom:
    tableName: "Orders_v2"
    time: "2026-12-23T13:55:00Z"
  tableName: "orders-restored-20261223-140500"
