name: orders
id: b5a3c9d2
status: ACTIVE
resource: table-uid
definition:
  TableName: orders
  AttributeDefinitions:
  - {AttributeName: customer, AttributeType: S}
  - {AttributeName: state, AttributeType: S}
  KeySchema:
  - {AttributeName: customer, KeyType: HASH}
  GlobalSecondaryIndexes:
  - IndexName: by-state
    KeySchema:
    - {AttributeName: state, KeyType: HASH}
    Projection: {ProjectionType: ALL}
  BillingMode: PAY_PER_REQUEST
arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
globalSecondaryIndexes:
- {name: by-state, status: ACTIVE, backfilling: false, itemCount: 2, sizeBytes: 100, arn: "arn:aws:dynamodb:us-east-1:000000000000:table/orders/index/by-state"}
autoscaling: {}
