# Every property that --apply applies, with a value other than its default. TemplateSchemaTest reads each resource alone.
- Type: AWS::DynamoDB::Table
  Properties:
    TableName: orders
    BillingMode: PAY_PER_REQUEST
    AttributeDefinitions:
    - {AttributeName: id, AttributeType: S}
    - {AttributeName: time, AttributeType: N}
    - {AttributeName: state, AttributeType: S}
    KeySchema: [{AttributeName: id, KeyType: HASH}, {AttributeName: time, KeyType: RANGE}]
    LocalSecondaryIndexes:
    - IndexName: local
      KeySchema: [{AttributeName: id, KeyType: HASH}, {AttributeName: state, KeyType: RANGE}]
      Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
    GlobalSecondaryIndexes:
    - IndexName: global
      KeySchema: [{AttributeName: state, KeyType: HASH}]
      Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
      OnDemandThroughput: {MaxReadRequestUnits: 1, MaxWriteRequestUnits: 2}
      WarmThroughput: {ReadUnitsPerSecond: 13000, WriteUnitsPerSecond: 5000}
      ContributorInsightsSpecification: {Enabled: true, Mode: THROTTLED_KEYS}
    OnDemandThroughput: {MaxReadRequestUnits: 3, MaxWriteRequestUnits: 4}
    WarmThroughput: {ReadUnitsPerSecond: "14000", WriteUnitsPerSecond: 6000}
    ContributorInsightsSpecification: {Enabled: true, Mode: THROTTLED_KEYS}
    DeletionProtectionEnabled: true
    PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: 7}
    SSESpecification: {SSEEnabled: true, SSEType: KMS, KMSMasterKeyId: alias/orders}
    StreamSpecification: {StreamViewType: NEW_IMAGE}
    TableClass: STANDARD_INFREQUENT_ACCESS
    Tags: [{Key: team, Value: shop}]
    TimeToLiveSpecification: {AttributeName: expires, Enabled: true}
    VectorIndexes:
    - IndexName: nearest
      VectorAttribute: {AttributeName: embedding}
      Dimensions: "3"
      DistanceFunction: COSINE
      SearchSchema: [{AttributeName: state, SearchSchemaElementType: HASH}]
      Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
- Type: AWS::DynamoDB::Table
  Properties:
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
    KeySchema: [{AttributeName: id, KeyType: HASH}]
    ProvisionedThroughput: {ReadCapacityUnits: 1, WriteCapacityUnits: 2}
    GlobalSecondaryIndexes:
    - IndexName: global
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      Projection: {ProjectionType: ALL}
      ProvisionedThroughput: {ReadCapacityUnits: 3, WriteCapacityUnits: 4}
- Type: AWS::DynamoDB::GlobalTable
  Properties:
    TableName: orders
    BillingMode: PAY_PER_REQUEST
    AttributeDefinitions:
    - {AttributeName: id, AttributeType: S}
    - {AttributeName: time, AttributeType: N}
    - {AttributeName: state, AttributeType: S}
    KeySchema: [{AttributeName: id, KeyType: HASH}, {AttributeName: time, KeyType: RANGE}]
    LocalSecondaryIndexes:
    - IndexName: local
      KeySchema: [{AttributeName: id, KeyType: HASH}, {AttributeName: state, KeyType: RANGE}]
      Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
    GlobalSecondaryIndexes:
    - IndexName: global
      KeySchema: [{AttributeName: state, KeyType: HASH}]
      Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
      WriteOnDemandThroughputSettings: {MaxWriteRequestUnits: 2}
      WarmThroughput: {ReadUnitsPerSecond: 13000, WriteUnitsPerSecond: 5000}
    WriteOnDemandThroughputSettings: {MaxWriteRequestUnits: 4}
    WarmThroughput: {ReadUnitsPerSecond: 14000, WriteUnitsPerSecond: 6000}
    SSESpecification: {SSEEnabled: true, SSEType: KMS}
    StreamSpecification: {StreamViewType: NEW_IMAGE}
    TimeToLiveSpecification: {AttributeName: expires, Enabled: true}
    VectorIndexes:
    - IndexName: nearest
      VectorAttribute: {AttributeName: embedding}
      Dimensions: "3"
      DistanceFunction: COSINE
      SearchSchema: [{AttributeName: state, SearchSchemaElementType: HASH}]
      Projection: {ProjectionType: INCLUDE, NonKeyAttributes: [total]}
    Replicas:
    - Region: us-east-1
      GlobalSecondaryIndexes:
      - IndexName: global
        ReadOnDemandThroughputSettings: {MaxReadRequestUnits: 1}
        ContributorInsightsSpecification: {Enabled: true, Mode: THROTTLED_KEYS}
      ReadOnDemandThroughputSettings: {MaxReadRequestUnits: 3}
      ContributorInsightsSpecification: {Enabled: true, Mode: THROTTLED_KEYS}
      DeletionProtectionEnabled: true
      PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: 7}
      SSESpecification: {KMSMasterKeyId: alias/orders}
      TableClass: STANDARD_INFREQUENT_ACCESS
      Tags: [{Key: team, Value: shop}]
    - Region: eu-west-1
- Type: AWS::DynamoDB::GlobalTable
  Properties:
    BillingMode: PAY_PER_REQUEST
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
    KeySchema: [{AttributeName: id, KeyType: HASH}]
    ReadOnDemandThroughputSettings: {MaxReadRequestUnits: 1}
    GlobalSecondaryIndexes:
    - IndexName: global
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      Projection: {ProjectionType: ALL}
      ReadOnDemandThroughputSettings: {MaxReadRequestUnits: 2}
- Type: AWS::Serverless::SimpleTable
  Properties:
    TableName: orders
    PrimaryKey: {Name: number, Type: Number}
    ProvisionedThroughput: {ReadCapacityUnits: 1, WriteCapacityUnits: 2}
    SSESpecification: {SSEEnabled: true}
    Tags: {team: shop}
