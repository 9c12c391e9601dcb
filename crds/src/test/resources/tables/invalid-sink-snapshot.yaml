# expect: cannot be combined with the startingPosition TRIM_HORIZON
# expect: initialSnapshot requires INSERT in eventNames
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
  - {name: a, url: "http://billing", initialSnapshot: true, startingPosition: TRIM_HORIZON}
  - {name: b, url: "http://billing", initialSnapshot: true, eventNames: [REMOVE]}
