# expect: restoreFrom.namespace requires tableRef, tableName, backupRef or backupARN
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
  restoreFrom: {namespace: shop, backupName: nightly}
