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
  PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: 7}
arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
continuousBackups: {enabled: true, recoveryPeriodInDays: 7, earliest: 1794830400, latest: 1795430000}
autoscaling: {}
