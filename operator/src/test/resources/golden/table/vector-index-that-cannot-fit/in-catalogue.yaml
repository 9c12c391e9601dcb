name: documents
id: b5a3c9d2
status: ACTIVE
resource: table-uid
definition:
  TableName: documents
  AttributeDefinitions:
  - {AttributeName: id, AttributeType: S}
  - {AttributeName: tenant, AttributeType: S}
  - {AttributeName: year, AttributeType: N}
  KeySchema:
  - {AttributeName: id, KeyType: HASH}
  VectorIndexes:
  - IndexName: by-picture
    VectorAttribute: {AttributeName: picture}
    Projection: {ProjectionType: ALL}
    Dimensions: 3
    DistanceFunction: EUCLIDEAN
  BillingMode: PAY_PER_REQUEST
arn: arn:aws:dynamodb:us-east-1:000000000000:table/documents
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
vectorIndexes:
- {name: by-picture, status: ACTIVE, backfilling: false, itemCount: 2, sizeBytes: 6151, arn: "arn:aws:dynamodb:us-east-1:000000000000:table/documents/index/by-picture"}
autoscaling: {}
