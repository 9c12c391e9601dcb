# expect: should match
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
    allowedDestinations: ["https://example.com/path"]
