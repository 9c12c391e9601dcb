# A live migration of the table Orders from DynamoDB at AWS. See docs/migration.md.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: migrated-orders
spec:
  tableName: Orders
  billingMode: PAY_PER_REQUEST
  # The key must be that of the source.
  attributeDefinitions:
    - attributeName: orderId
      attributeType: "S"
  keySchema:
    - attributeName: orderId
      keyType: HASH
  migration:
    source:
      tableName: Orders
      region: eu-west-1
      # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, labelled tepui.dev/external-credentials=true.
      credentialsSecretName: aws-migration
    copy:
      maxReadCapacityUnits: 1000
    # Writes changes back to the source after the cutover, so that you can roll back.
    reverseReplication: true
    # To cut over, stop the writes to the source and change this to Target.
    primary: Source
