name: orders
id: b5a3c9d2
status: CREATING
resource: table-uid
definition:
  TableName: orders
  AttributeDefinitions:
  - {AttributeName: customer, AttributeType: S}
  KeySchema:
  - {AttributeName: customer, KeyType: HASH}
  BillingMode: PAY_PER_REQUEST
  DeletionProtectionEnabled: false
arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
restore: {sourceBackupArn: "arn:aws:dynamodb:us-east-1:000000000000:table/orders/backup/01763990000000-0a1b2c3d", time: 1763990000, percent: 40, failure: "The object store answers 403 Forbidden."}
autoscaling: {}
