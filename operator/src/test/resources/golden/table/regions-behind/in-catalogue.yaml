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
  StreamSpecification: {StreamEnabled: true, StreamViewType: NEW_AND_OLD_IMAGES}
  Replicas: [{RegionName: eu-west-1}]
arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
createdAt: 1764000000.125
itemCount: 3
sizeBytes: 4096
Replicas:
- {RegionName: eu-west-1, ReplicaStatus: ACTIVE, ReplicaStatusDescription: it does not answer, OldestChangeAt: 1795434900.5}
autoscaling: {}
