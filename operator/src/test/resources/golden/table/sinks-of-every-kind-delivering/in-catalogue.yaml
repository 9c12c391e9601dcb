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
- definition: {name: billing, url: "http://billing:8080/changes", credentialsSecretName: billing, filterCriteria: {filters: [{pattern: '{"eventName":["INSERT"]}'}]}, timeoutSeconds: 10, batchSize: 100, eventNames: [INSERT, MODIFY, REMOVE], streamViewType: NEW_AND_OLD_IMAGES, maximumRetryAttempts: -1, maximumRecordAgeInSeconds: -1}
  status: ACTIVE
  oldestSeconds: 0
- definition: {name: mail, function: {name: mail}, credentialsSecretName: orders-mail-runtime, maximumBatchingWindowInSeconds: 120, timeoutSeconds: 10, batchSize: 100, eventNames: [INSERT, MODIFY, REMOVE], streamViewType: NEW_AND_OLD_IMAGES, maximumRetryAttempts: -1, maximumRecordAgeInSeconds: -1}
  status: ACTIVE
  oldestSeconds: 110
- definition: {name: plain, url: "http://plain", timeoutSeconds: 10, batchSize: 100, eventNames: [INSERT, MODIFY, REMOVE], streamViewType: NEW_AND_OLD_IMAGES, maximumRetryAttempts: -1, maximumRecordAgeInSeconds: -1}
  status: ACTIVE
  oldestSeconds: 0
- definition: {name: topic, kafka: {bootstrapServers: ["kafka:9092"], topic: orders, format: DynamoDB, compression: none}, initialSnapshot: true, timeoutSeconds: 10, batchSize: 100, eventNames: [INSERT, MODIFY, REMOVE], streamViewType: NEW_AND_OLD_IMAGES, maximumRetryAttempts: -1, maximumRecordAgeInSeconds: -1}
  status: ACTIVE
  oldestSeconds: 0
  snapshot: {completed: false, percent: 37}
autoscaling: {}
