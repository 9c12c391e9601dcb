# expect: zones requires selfManaged
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  autoscaling: {minCells: 1, maxCells: 2, zones: 3}
