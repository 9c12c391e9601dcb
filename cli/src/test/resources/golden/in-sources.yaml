apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: orders}
spec:
  tableName: Orders_v2
  billingMode: PAY_PER_REQUEST
  onDemandThroughput: {maxWriteRequestUnits: 5000}
  attributeDefinitions:
    - {attributeName: customer, attributeType: S}
    - {attributeName: number, attributeType: "N"}
    - {attributeName: day, attributeType: S}
  keySchema: [{attributeName: customer, keyType: HASH}, {attributeName: number, keyType: RANGE}]
  localSecondaryIndexes:
    - indexName: by-day
      keySchema: [{attributeName: customer, keyType: HASH}, {attributeName: day, keyType: RANGE}]
      projection: {projectionType: KEYS_ONLY}
  globalSecondaryIndexes:
    - indexName: daily
      keySchema: [{attributeName: day, keyType: HASH}]
      projection: {projectionType: INCLUDE, nonKeyAttributes: [total]}
  vectorIndexes:
    - indexName: similar
      vectorAttribute: {attributeName: embedding}
      dimensions: 3
      distanceFunction: COSINE
      projection: {projectionType: KEYS_ONLY}
  streamSpecification: {streamEnabled: true, streamViewType: NEW_IMAGE}
  timeToLive: {attributeName: expires, enabled: true}
  continuousBackups: {pointInTimeRecoveryEnabled: true, recoveryPeriodInDays: 7}
  deletionProtectionEnabled: true
  tags: [{key: team, value: shop}, {key: cost-centre, value: "007"}]
---
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: provisioned}
spec:
  tableName: provisioned
  billingMode: PROVISIONED
  provisionedThroughput: {readCapacityUnits: 200, writeCapacityUnits: 20}
  attributeDefinitions: [{attributeName: id, attributeType: B}, {attributeName: day, attributeType: S}]
  keySchema: [{attributeName: id, keyType: HASH}]
  globalSecondaryIndexes:
    - indexName: daily
      keySchema: [{attributeName: day, keyType: HASH}]
      projection: {projectionType: ALL}
      provisionedThroughput: {readCapacityUnits: 10, writeCapacityUnits: 20}
---
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: keys-only}
spec:
  tableName: keys-only
  billingMode: PAY_PER_REQUEST
  attributeDefinitions: [{attributeName: id, attributeType: S}]
  keySchema: [{attributeName: id, keyType: HASH}]
  streamSpecification: {streamEnabled: true, streamViewType: KEYS_ONLY}
