apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: storage
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: tepui-operator
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
  name: default
  namespace: shop
  ownerReferences:
  - apiVersion: tepui.dev/v1alpha1
    kind: StoragePool
    blockOwnerDeletion: true
    controller: true
    name: default
    uid: pool-uid
spec:
  ports:
  - appProtocol: http
    name: dynamodb
    port: 8000
    protocol: TCP
    targetPort: dynamodb
  selector:
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
  type: ClusterIP
