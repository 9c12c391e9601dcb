name: orders
id: b5a3c9d2
status: ACTIVE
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
migration:
  definition: {source: {tableName: orders, region: eu-west-1}, reverseReplication: false, primary: Target}
  phase: CutOver
  writable: true
  cutoverTime: 1795435000
  problem: {reason: LateChangesNotApplied, message: Writes arrived late.}
autoscaling: {}
