name: orders
id: b5a3c9d2
status: ACTIVE
resource: table-uid
definition:
  TableName: orders
  AttributeDefinitions:
  - {AttributeName: customer, AttributeType: S}
  - {AttributeName: state, AttributeType: S}
  - {AttributeName: region, AttributeType: S}
  - {AttributeName: day, AttributeType: N}
  KeySchema:
  - {AttributeName: customer, KeyType: HASH}
  GlobalSecondaryIndexes:
  - IndexName: by-day
    KeySchema:
    - {AttributeName: region, KeyType: HASH}
    - {AttributeName: day, KeyType: HASH}
    - {AttributeName: state, KeyType: RANGE}
    Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [note, total]}
    ProvisionedThroughput: {ReadCapacityUnits: 3, WriteCapacityUnits: 4}
  BillingMode: PROVISIONED
  ProvisionedThroughput: {ReadCapacityUnits: 5, WriteCapacityUnits: 5}
arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
globalSecondaryIndexes:
- {name: by-day, status: ACTIVE, backfilling: false, oldestSeconds: 75, itemCount: 2, sizeBytes: 100, arn: "arn:aws:dynamodb:us-east-1:000000000000:table/orders/index/by-day"}
autoscaling: {}
