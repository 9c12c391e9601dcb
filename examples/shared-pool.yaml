# A pool that other namespaces use. See docs/shared-pools.md.
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: shared
spec:
  zones: [{name: a}, {name: b}, {name: c}]
  authentication: Required
  sharing:
    namespaceSelector:
      matchLabels: {example.com/database: shared}
    quota: {tables: 20, storage: 1Gi, readCapacityUnits: 2000, writeCapacityUnits: 500}
    tenants:
      - namespace: shop
        quota: {storage: 5Gi}
        allowedDestinations: ["https://hooks.example.com"]
