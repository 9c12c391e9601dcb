apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 2
  deletionTimestamp: "2026-11-23T11:58:00Z"
spec:
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
  streamSinks:
  - name: audit
    url: https://audit
    batchSize: 1
    eventNames: [REMOVE, INSERT]
    streamViewType: KEYS_ONLY
    deadLetterUrl: http://letters
    maximumRetryAttempts: 5
    maximumRecordAgeInSeconds: 3600
    timeoutSeconds: 30
