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
  accelerator:
    enabled: true
    cache: {}
  tls:
    plainPort: Closed
status:
  formed: true
  poolID: pool-uid
  initialReplicationGroups: 3
  cells: 1
  accelerator:
    endpoint: dax://default.shop.svc.cluster.local:8111
