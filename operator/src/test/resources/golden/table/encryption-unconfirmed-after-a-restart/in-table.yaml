apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: orders
  namespace: shop
  uid: table-uid
  generation: 1
spec:
  sseSpecification: {enabled: true}
  tableName: orders
  attributeDefinitions:
  - {attributeName: customer, attributeType: S}
  keySchema:
  - {attributeName: customer, keyType: HASH}
  billingMode: PAY_PER_REQUEST
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "True"
    reason: Active
    message: The table serves requests.
    lastTransitionTime: "2026-11-23T11:00:00Z"
    observedGeneration: 1
