# expect: functionResponseTypes requires function, or url with the format Lambda
# expect: bisectBatchOnFunctionError requires function
# expect: timeoutSeconds above 300 requires function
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
  - {name: a, url: "http://billing", functionResponseTypes: [ReportBatchItemFailures]}
  - {name: b, url: "http://billing", format: CloudEvents, bisectBatchOnFunctionError: true}
  - {name: c, kafka: {bootstrapServers: ["kafka:9092"], topic: orders}, timeoutSeconds: 301}
