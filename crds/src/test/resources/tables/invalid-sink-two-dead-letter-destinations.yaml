# expect: at most one of deadLetterUrl and kafka.deadLetterTopic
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
  - {name: a, kafka: {bootstrapServers: ["kafka:9092"], topic: orders, deadLetterTopic: failed}, deadLetterUrl: "http://letters"}
