apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones: [{name: a, nodeSelector: {rack: one}}]
status:
  poolID: 0c3a9d7e
  membership:
    zones: [{name: a, nodeSelector: {rack: one}}]
