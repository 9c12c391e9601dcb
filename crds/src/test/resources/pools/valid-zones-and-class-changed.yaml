apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones: [{name: a, nodeSelector: {rack: one}}, {name: b}, {name: c}]
  storage: {storageClassName: fast}
