# expect: migration cannot be combined with tableReplicas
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
  tableReplicas:
  - regionName: eu-west-1
