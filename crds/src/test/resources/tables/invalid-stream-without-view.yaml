# expect: One or more parameter values were invalid: Table is being created with a stream enabled, UpdateViewType is required
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
spec:
  tableName: orders
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
  - attributeName: pk
    attributeType: S
  - attributeName: sk
    attributeType: S
  keySchema:
  - attributeName: pk
    keyType: HASH
  - attributeName: sk
    keyType: RANGE
  streamSpecification:
    streamEnabled: true
