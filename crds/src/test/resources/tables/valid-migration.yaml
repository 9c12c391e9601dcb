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
  migration:
    source:
      tableName: orders
      region: eu-west-1
      endpoint: https://default.old.svc:8443
      streamsEndpoint: https://default.old.svc:8443
      credentialsSecretName: source
    copy:
      maxReadCapacityUnits: 5000
      segments: 16
      export: {bucket: exports, manifestKey: orders/manifest-summary.json}
    verification: "2"
    reverseReplication: true
    primary: Source
