# Every field of a Table, in no order.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: everything
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
  annotations:
    argocd.argoproj.io/tracking-id: shop:tepui.dev/Table:shop/everything
spec:
  tableName: Everything
  poolRef: {name: default}
  billingMode: PROVISIONED
  provisionedThroughput: {readCapacityUnits: 50, writeCapacityUnits: 10}
  onDemandThroughput: {maxReadRequestUnits: -1, maxWriteRequestUnits: 100}
  warmThroughput: {readUnitsPerSecond: 15000, writeUnitsPerSecond: 5000}
  tableClass: STANDARD_INFREQUENT_ACCESS
  deletionProtectionEnabled: false
  attributeDefinitions:
  - {attributeName: state, attributeType: S}
  - {attributeName: customer, attributeType: S}
  - {attributeName: placedAt, attributeType: "N"}
  - {attributeName: nobodyNeedsThis, attributeType: B}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  - {attributeName: placedAt, keyType: RANGE}
  globalSecondaryIndexes:
  - indexName: by-state
    keySchema:
    - {attributeName: state, keyType: HASH}
    - {attributeName: placedAt, keyType: RANGE}
    projection: {projectionType: INCLUDE, nonKeyAttributes: [total, note]}
    provisionedThroughput: {readCapacityUnits: 5, writeCapacityUnits: 5}
  - indexName: all-by-state
    keySchema:
    - {attributeName: state, keyType: HASH}
    projection: {projectionType: ALL, nonKeyAttributes: []}
    provisionedThroughput: {readCapacityUnits: 5, writeCapacityUnits: 5}
    onDemandThroughput: {maxReadRequestUnits: 100}
    warmThroughput: {readUnitsPerSecond: 15000, writeUnitsPerSecond: 5000}
  localSecondaryIndexes:
  - indexName: state-of-customer
    keySchema:
    - {attributeName: customer, keyType: HASH}
    - {attributeName: state, keyType: RANGE}
    projection: {projectionType: KEYS_ONLY}
  streamSpecification: {streamEnabled: true, streamViewType: NEW_IMAGE}
  streamSinks:
  - name: shipping
    url: http://shipping.shop.svc:8080/changes
  - name: billing
    url: http://billing.shop.svc:8080/changes
    eventNames: [REMOVE, INSERT]
    batchSize: 10
  timeToLive: {attributeName: expires, enabled: true}
  tags:
  - {key: team, value: shop}
  - {key: empty, value: ""}
  - {key: cost-centre}
  autoscaling:
    read: {minCapacityUnits: 5, maxCapacityUnits: 500}
    indexes: []
  continuousBackups: {pointInTimeRecoveryEnabled: true, recoveryPeriodInDays: 7}
  contributorInsights: ENABLE
  resourcePolicy: '{"Version": "2012-10-17",  "Statement": []}'
  sseSpecification: {enabled: true, sseType: KMS, kmsMasterKeyID: alias/shop}
  tableReplicas:
  - regionName: eu-west-1
    tableClassOverride: STANDARD
    globalSecondaryIndexes: []
