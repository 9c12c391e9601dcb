# expect: restoreInPlace.from cannot name a namespace
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
spec:
  tableName: orders
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
  - attributeName: pk
    attributeType: S
  - attributeName: sk
    attributeType: S
  keySchema:
  - attributeName: pk
    keyType: HASH
  - attributeName: sk
    keyType: RANGE
  restoreInPlace:
    tableID: 5f0c9a1e-7b3d-4c52-9e41-0a6d2f8b1c37
    from: {namespace: shop, backupRef: {name: nightly}}
