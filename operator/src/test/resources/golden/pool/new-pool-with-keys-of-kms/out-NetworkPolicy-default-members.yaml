apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  ingress:
  - ports:
    - port: 8000
      protocol: TCP
    - port: 8020
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: tepui-storage-node
          tepui.dev/pool: default
    ports:
    - port: 8010
      protocol: TCP
    - port: 15008
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: tepui-storage-node
      tepui.dev/pool: default
  policyTypes:
  - Ingress
