apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
  namespace: shop
  uid: pool-uid
  generation: 2
spec:
  zones:
  - name: a
  - name: b
  - name: c
status:
  formed: true
  version: {current: 15}
  poolID: pool-uid
  conditions:
  - type: Ready
    status: "True"
    reason: Serving
    message: All members serve.
    lastTransitionTime: "2026-11-23T11:00:00Z"
    observedGeneration: 2
