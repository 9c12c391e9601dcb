name: sessions
id: b5a3c9d2
status: ACTIVE
resource: table-uid
definition:
  TableName: sessions
  AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
  KeySchema: [{AttributeName: id, KeyType: HASH}]
  BillingMode: PAY_PER_REQUEST
  TimeToLiveSpecification: {Enabled: true, AttributeName: expires}
arn: arn:aws:dynamodb:us-east-1:000000000000:table/sessions
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
timeToLive: {status: ENABLED, attributeName: expires, deletedItems: 41, lagSeconds: 2, lastSweepAt: 1764000100}
autoscaling: {}
