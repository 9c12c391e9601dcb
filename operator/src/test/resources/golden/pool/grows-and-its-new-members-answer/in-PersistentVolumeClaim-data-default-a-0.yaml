apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-default-a-0, namespace: shop, uid: claim-a-0}
spec:
  resources: {requests: {storage: 10Gi}}
  volumeName: volume-a-0
status:
  phase: Bound
  capacity: {storage: 10Gi}
