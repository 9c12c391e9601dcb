# expect: source is immutable, except for credentialsSecretName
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
    source: {tableName: orders, region: eu-west-1, endpoint: "http://other:8000", credentialsSecretName: source}
