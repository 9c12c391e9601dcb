# expect: This account belongs to the pool's own namespace. Choose another ID
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  authentication: Required
  sharing:
    namespaceSelector: {}
    tenants: [{namespace: shop, accountID: "000000000000"}]
