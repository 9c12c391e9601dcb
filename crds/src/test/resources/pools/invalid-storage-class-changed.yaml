# expect: storageClassName cannot change while the pool bootstraps
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  storage:
    storageClassName: fast
