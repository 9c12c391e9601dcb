name: orders
id: b5a3c9d2
status: ACTIVE
resource: table-uid
definition:
  TableName: orders
  AttributeDefinitions:
  - {AttributeName: customer, AttributeType: S}
  - {AttributeName: placedAt, AttributeType: N}
  - {AttributeName: state, AttributeType: S}
  KeySchema:
  - {AttributeName: customer, KeyType: HASH}
  - {AttributeName: placedAt, KeyType: RANGE}
  LocalSecondaryIndexes:
  - IndexName: by-state
    KeySchema:
    - {AttributeName: customer, KeyType: HASH}
    - {AttributeName: state, KeyType: RANGE}
    Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
  - IndexName: everything-by-state
    KeySchema:
    - {AttributeName: customer, KeyType: HASH}
    - {AttributeName: state, KeyType: RANGE}
    Projection: {ProjectionType: ALL}
  BillingMode: PAY_PER_REQUEST
  DeletionProtectionEnabled: false
  WarmThroughput: {ReadUnitsPerSecond: 15000}
  Tags:
  - {Key: seasonal, Value: ""}
  - {Key: team, Value: shop}
arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
autoscaling: {}
