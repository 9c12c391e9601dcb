# A pool that accepts only TLS connections, and a table in it. docs/tls.md describes how clients trust its certificate.
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: secure
spec:
  zones:
    - name: a
  tls:
    # Certificate names in addition to those of the Service, for example the name of a load balancer.
    names: [orders.example.com]
    plainPort: Closed
---
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: payments
spec:
  tableName: payments
  poolRef:
    name: secure
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: paymentId
      attributeType: "S"
  keySchema:
    - attributeName: paymentId
      keyType: HASH
