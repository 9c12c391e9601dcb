# advises: nothing
apiVersion: dynamodb.services.k8s.aws/v1alpha1
kind: Table
metadata:
  name: ack-contributor-insights-as-status
spec:
  tableName: ack-contributor-insights-as-status
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: customer
      attributeType: S
    - attributeName: placed
      attributeType: S
  keySchema:
    - attributeName: customer
      keyType: HASH
    - attributeName: placed
      keyType: RANGE
  contributorInsights: ENABLED
