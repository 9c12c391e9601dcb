apiVersion: tepui.dev/v1alpha1
kind: GlobalTable
metadata:
  name: orders
  namespace: shop
  generation: 1
  creationTimestamp: "2026-11-23T10:00:00Z"
spec:
  globalTableName: orders
  replicationGroup:
  - regionName: us-east-1
  - regionName: eu-west-1
