apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 1
spec:
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
