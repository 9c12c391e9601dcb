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
streamSinks:
- definition: {name: billing, url: "http://billing:8080/changes", timeoutSeconds: 10, batchSize: 100, eventNames: [INSERT, MODIFY, REMOVE], streamViewType: NEW_AND_OLD_IMAGES, maximumRetryAttempts: -1, maximumRecordAgeInSeconds: -1}
  status: ACTIVE
  oldestSeconds: 0
autoscaling: {}
