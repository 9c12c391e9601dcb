# advises: nothing
apiVersion: dynamodb.services.k8s.aws/v1alpha1
kind: Table
metadata:
  name: ack-contributor-insights
spec:
  tableName: ack-contributor-insights
  contributorInsights: ENABLE
  provisionedThroughput:
    readCapacityUnits: 5
    writeCapacityUnits: 5
  attributeDefinitions:
    - attributeName: Bill
      attributeType: S
  keySchema:
    - attributeName: Bill
      keyType: HASH
