apiVersion: v1
kind: Secret
metadata:
  annotations:
    tepui.dev/session-keys-since: 2026-12-24T08:00:00Z
  labels:
    app.kubernetes.io/component: storage
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: tepui-operator
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
  name: default-access
  namespace: shop
  ownerReferences:
  - apiVersion: tepui.dev/v1alpha1
    kind: StoragePool
    blockOwnerDeletion: true
    controller: true
    name: default
    uid: pool-uid
data:
  access.json: ewogICJhdXRoZW50aWNhdGlvbiIgOiAiUmVxdWlyZWQiLAogICJrZXlzIiA6IFsgewogICAgImlkIiA6ICJBS0lBSEdOM1oyQ1ZHRlZKNzVPUiIsCiAgICAic2VjcmV0IiA6ICJwYUk2T2ZlK0M5dGs0WHRoN0Rta0Vvc2Y2Y2kydXEyempaSGxsUzdMIiwKICAgICJzb3VyY2UiIDogIm1hZGUtdWlkIgogIH0gXSwKICAic2Vzc2lvbktleXMiIDogWyB7CiAgICAibnVtYmVyIiA6IDEsCiAgICAia2V5IiA6ICJjL1ZPM2RSY0M0SnF6OHlSUFBWNGpuaTR1ZjZjQlJWN3JPUFQvak9RckNFPSIKICB9IF0sCiAgImlzc3VlcnMiIDogWyB7CiAgICAiaXNzdWVyIiA6ICJodHRwczovL2t1YmVybmV0ZXMuZGVmYXVsdC5zdmMiLAogICAgImF1ZGllbmNlIiA6ICJ0ZXB1aS5kZXYiLAogICAgImtleXMiIDogewogICAgICAia2V5cyIgOiBbIF0KICAgIH0KICB9IF0sCiAgImF1ZGllbmNlcyIgOiBbICJ0ZXB1aS5kZXYvZGVmYXVsdC5zaG9wIiBdCn0=
type: Opaque
