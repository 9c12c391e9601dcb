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
  GlobalSecondaryIndexes:
  - IndexName: by-year
    KeySchema:
    - {AttributeName: year, KeyType: HASH}
    Projection: {ProjectionType: ALL}
  VectorIndexes:
  - IndexName: by-text
    VectorAttribute: {AttributeName: embedding}
    SearchSchema:
    - {AttributeName: year, SearchSchemaElementType: INLINE_FILTER}
    - {AttributeName: tenant, SearchSchemaElementType: HASH}
    Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [title]}
    Dimensions: 768
    DistanceFunction: COSINE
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
globalSecondaryIndexes:
- {name: by-year, status: ACTIVE, backfilling: false, itemCount: 2, sizeBytes: 6151, arn: "arn:aws:dynamodb:us-east-1:000000000000:table/documents/index/by-year"}
vectorIndexes:
- {name: by-text, status: CREATING, backfilling: true, backfillPercent: 42, itemCount: 2, sizeBytes: 6151, arn: "arn:aws:dynamodb:us-east-1:000000000000:table/documents/index/by-text"}
- {name: by-picture, status: ACTIVE, backfilling: false, itemCount: 2, sizeBytes: 6151, arn: "arn:aws:dynamodb:us-east-1:000000000000:table/documents/index/by-picture"}
autoscaling: {}
