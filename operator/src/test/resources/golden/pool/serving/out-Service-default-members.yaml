apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: storage
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: tepui-operator
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
  name: default-members
  namespace: shop
  ownerReferences:
  - apiVersion: tepui.dev/v1alpha1
    kind: StoragePool
    blockOwnerDeletion: true
    controller: true
    name: default
    uid: pool-uid
spec:
  clusterIP: None
  ports:
  - appProtocol: tcp
    name: raft
    port: 8010
    protocol: TCP
    targetPort: raft
  - appProtocol: http
    name: admin
    port: 8020
    protocol: TCP
    targetPort: admin
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
