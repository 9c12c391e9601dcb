apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  namespace: shop
  name: default
  uid: pool-uid
  generation: 2
spec:
  zones:
  - name: a
  tls:
    plainPort: Closed
status:
  formed: true
  poolID: pool-uid
  initialReplicationGroups: 3
  cells: 1
