# expect: Invalid table/index name
# expect: endpoint must be an http or https URL
# expect: streamsEndpoint must be an http or https URL
# expect: require credentialsSecretName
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
    source: {tableName: "my orders", region: eu-west-1, endpoint: "dynamodb:8000", streamsEndpoint: "http://a:b@c"}
