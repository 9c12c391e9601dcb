apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 4
spec:
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  - {attributeName: status, attributeType: S}
  - {attributeName: forgotten, attributeType: N}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
  provisionedThroughput: {readCapacityUnits: 1, writeCapacityUnits: 1}
  globalSecondaryIndexes:
  - indexName: by-status
    keySchema:
    - {attributeName: status, keyType: HASH}
    projection: {projectionType: ALL}
  streamSpecification: {streamEnabled: true, streamViewType: NEW_IMAGE}
  timeToLive: {attributeName: expires, enabled: true}
  sseSpecification: {enabled: false}
  contributorInsights: ENABLED
