apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-default-a-1, namespace: shop, uid: claim-a-1}
spec:
  resources: {requests: {storage: 10Gi}}
  volumeName: volume-a-1
status:
  phase: Bound
  capacity: {storage: 10Gi}
