# expect: give the zone a new name
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones: [{name: a, nodeSelector: {rack: two}}]
