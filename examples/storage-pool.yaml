# A pool in three zones with explicit resources, and a table in it.
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: shop
spec:
  # Each zone is one StatefulSet, and holds a complete copy of the data. These zones are those of the local cluster.
  # In a cloud, they have names such as eu-central-1a. You can omit a nodeSelector that selects the zone of that name.
  zones:
    - name: a
      nodeSelector:
        topology.kubernetes.io/zone: a
    - name: b
      nodeSelector:
        topology.kubernetes.io/zone: b
    - name: c
      nodeSelector:
        topology.kubernetes.io/zone: c
  region: eu-central-1
  # Also serves DAX clients, and caches their eventually consistent reads. See docs/dax.md.
  accelerator:
    enabled: true
    cache:
      maxStalenessMillis: 1000
  resources:
    requests:
      cpu: 500m
      memory: 2Gi
    limits:
      memory: 2Gi
  storage:
    size: 50Gi
  # Controls the deletion of expired items; see time-to-live.yaml. Changing these fields does not restart members.
  timeToLive:
    sweepRate: 50000
    paused: false
---
apiVersion: tepui.dev/v1alpha1
kind: Table
metadata:
  name: baskets
spec:
  tableName: baskets
  poolRef:
    name: shop
  billingMode: PAY_PER_REQUEST
  attributeDefinitions:
    - attributeName: customerId
      attributeType: "S"
  keySchema:
    - attributeName: customerId
      keyType: HASH
