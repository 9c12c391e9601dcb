# expect: migration cannot be combined with restoreFrom or restoreInPlace
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
spec:
  tableName: orders
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
  - {attributeName: pk, attributeType: S}
  keySchema:
  - {attributeName: pk, keyType: HASH}
  migration:
    source: {tableName: orders, region: eu-west-1}
  restoreInPlace: {tableID: b5a3c9d2, from: {backupName: nightly}}
