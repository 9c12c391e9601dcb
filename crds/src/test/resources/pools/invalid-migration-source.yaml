# expect: an allowed migration source must be region/table, region/prefix* or *
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  allowedMigrationSources: [Orders]
