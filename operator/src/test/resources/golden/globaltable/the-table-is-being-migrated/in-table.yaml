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
  migration:
    source: {tableName: orders, region: eu-west-1}
status:
  ackResourceMetadata: {arn: "arn:aws:dynamodb:us-east-1:000000000000:table/orders", ownerAccountID: "000000000000", partition: aws, region: us-east-1}
