apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 1
spec:
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
  streamSinks:
  - name: billing
    url: http://billing:8080/changes
    credentialsSecretName: billing
    filterCriteria: {filters: [{pattern: '{"eventName":["INSERT"]}'}]}
  - {name: mail, function: {}, maximumBatchingWindowInSeconds: 120, parallelizationFactor: 1}
  - {name: plain, url: "http://plain", format: CloudEvents, initialSnapshot: false}
  - {name: topic, kafka: {bootstrapServers: ["kafka:9092"], topic: orders}, initialSnapshot: true}
