# advises: tableReplicas
apiVersion: dynamodb.services.k8s.aws/v1alpha1
kind: Table
metadata:
  name: ack-replicas
spec:
  tableName: ack-replicas
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: PK
      attributeType: S
    - attributeName: SK
      attributeType: S
    - attributeName: GSI1PK
      attributeType: S
  keySchema:
    - attributeName: PK
      keyType: HASH
    - attributeName: SK
      keyType: RANGE
  globalSecondaryIndexes:
    - indexName: GSI1
      keySchema:
        - attributeName: GSI1PK
          keyType: HASH
      projection:
        projectionType: ALL
  streamSpecification:
    streamEnabled: true
    streamViewType: NEW_AND_OLD_IMAGES
  tableReplicas:
    - regionName: us-east-1
      globalSecondaryIndexes:
        - indexName: GSI1
          provisionedThroughputOverride:
            readCapacityUnits: 10
    - regionName: eu-west-1
      kmsMasterKeyID: alias/replica
      provisionedThroughputOverride:
        readCapacityUnits: 10
      tableClassOverride: STANDARD_INFREQUENT_ACCESS
