---
apiVersion: "tepui.dev/v1alpha1"
kind: "Table"
metadata:
  name: "provisioned"
spec:
  attributeDefinitions:
  - attributeName: "day"
    attributeType: "S"
  - attributeName: "id"
    attributeType: "B"
  billingMode: "PROVISIONED"
  globalSecondaryIndexes:
  - indexName: "daily"
    keySchema:
    - attributeName: "day"
      keyType: "HASH"
    projection:
      projectionType: "ALL"
    provisionedThroughput:
      readCapacityUnits: 10
      writeCapacityUnits: 20
  keySchema:
  - attributeName: "id"
    keyType: "HASH"
  migration:
    source:
      tableName: "provisioned"
      region: "eu-west-1"
      endpoint: "https://source.example.com"
      credentialsSecretName: "provisioned-source"
    copy:
      maxReadCapacityUnits: 50
    primary: "Source"
  provisionedThroughput:
    readCapacityUnits: 200
    writeCapacityUnits: 20
  tableName: "provisioned"
