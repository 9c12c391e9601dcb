# A global table that accepts writes in two regions. Apply the same manifest to both clusters, in any order.
# docs/global-tables.md describes how to join their pools. The Table is Ready when both regions have it.
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: carts
spec:
  tableName: carts
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: customerId
      attributeType: "S"
  keySchema:
    - attributeName: customerId
      keyType: HASH
  # The list may include the cluster's own region.
  tableReplicas:
    - regionName: us-east-1
    - regionName: eu-west-1
