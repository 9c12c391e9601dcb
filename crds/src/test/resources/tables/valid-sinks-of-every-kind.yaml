apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
spec:
  tableName: orders
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
  - {attributeName: pk, attributeType: S}
  keySchema:
  - {attributeName: pk, keyType: HASH}
  streamSinks:
  - name: push
    url: https://billing.shop.svc/invoke
    format: Lambda
    credentialsSecretName: billing
    deadLetterUrl: https://letters.shop.svc
    deadLetterCredentialsSecretName: letters
    batchSize: 10000
    functionResponseTypes: [ReportBatchItemFailures]
    startingPosition: TRIM_HORIZON
  - name: pull
    function: {name: send_mail}
    timeoutSeconds: 900
    filterCriteria:
      filters:
      - pattern: '{"eventName":["INSERT"]}'
    maximumBatchingWindowInSeconds: 300
    parallelizationFactor: 10
    bisectBatchOnFunctionError: true
  - name: unnamed
    function: {}
  - name: topic
    kafka:
      bootstrapServers: ["kafka-0.kafka:9092", "[fd00::1]:9093"]
      topic: shop.orders
      format: Debezium
      compression: lz4
      deadLetterTopic: shop.orders-failed
    maximumRetryAttempts: 3
    bisectBatchOnFunctionError: false
    functionResponseTypes: []
    initialSnapshot: true
