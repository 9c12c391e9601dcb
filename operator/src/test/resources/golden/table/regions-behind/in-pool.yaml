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
  peers:
  - region: us-east-1
    caSecretRef: {name: us-east-1-ca}
  - region: eu-west-1
    caSecretRef: {name: eu-west-1-ca}
status:
  formed: true
  poolID: pool-uid
  version: {current: 15}
  conditions:
  - type: Ready
    status: "True"
    reason: Serving
    message: All members serve.
    lastTransitionTime: "2026-11-23T11:00:00Z"
    observedGeneration: 2
