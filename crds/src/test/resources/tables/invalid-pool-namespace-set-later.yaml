# expect: poolRef is immutable: a table cannot move to another pool. Create a new table in that pool instead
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
  poolRef:
    name: default
    namespace: platform
