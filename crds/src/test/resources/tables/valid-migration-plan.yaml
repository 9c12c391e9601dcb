---
apiVersion: "tepui.dev/v1alpha1"
kind: "Table"
metadata:
  name: "orders-v2"
  namespace: "shop"
spec:
  attributeDefinitions:
  - attributeName: "customer"
    attributeType: "S"
  - attributeName: "day"
    attributeType: "S"
  - attributeName: "number"
    attributeType: "N"
  billingMode: "PAY_PER_REQUEST"
  continuousBackups:
    pointInTimeRecoveryEnabled: true
    recoveryPeriodInDays: 7
  deletionProtectionEnabled: true
  globalSecondaryIndexes:
  - indexName: "daily"
    keySchema:
    - attributeName: "day"
      keyType: "HASH"
    projection:
      nonKeyAttributes:
      - "total"
      projectionType: "INCLUDE"
  keySchema:
  - attributeName: "customer"
    keyType: "HASH"
  - attributeName: "number"
    keyType: "RANGE"
  localSecondaryIndexes:
  - indexName: "by-day"
    keySchema:
    - attributeName: "customer"
      keyType: "HASH"
    - attributeName: "day"
      keyType: "RANGE"
    projection:
      projectionType: "KEYS_ONLY"
  migration:
    source:
      tableName: "Orders_v2"
      region: "eu-west-1"
      endpoint: "https://source.example.com"
      credentialsSecretName: "orders-v2-source"
    copy:
      maxReadCapacityUnits: 1000
    primary: "Source"
  onDemandThroughput:
    maxWriteRequestUnits: 5000
  poolRef:
    name: "main"
  streamSpecification:
    streamEnabled: true
    streamViewType: "NEW_IMAGE"
  tableName: "Orders_v2"
  tags:
  - key: "cost-centre"
    value: "007"
  - key: "team"
    value: "shop"
  timeToLive:
    attributeName: "expires"
    enabled: true
  vectorIndexes:
  - dimensions: 3
    distanceFunction: "COSINE"
    indexName: "similar"
    projection:
      projectionType: "KEYS_ONLY"
    vectorAttribute:
      attributeName: "embedding"
