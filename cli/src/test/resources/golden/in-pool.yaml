apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata: {name: default, namespace: shop, uid: pool-1, generation: 2, resourceVersion: "1"}
spec: {zones: [{name: a}, {name: b}, {name: c}]}
status:
  integrity: {verifiedAt: "2026-12-20T03:00:00Z"}
  observedGeneration: 2
  endpoint: http://default.shop.svc:8000
  members: 3
  replicationGroups: 3
  groupsWithLeader: 3
  version: {current: 10}
  archive: {rpoSeconds: 120}
  regions: [{region: eu-west-1, reachable: true}]
  zones:
    - {name: a, members: 1, readyMembers: 1}
    - {name: b, members: 1, readyMembers: 1}
    - {name: c, members: 1, readyMembers: 1}
  conditions:
    - {type: Ready, status: "True", reason: Serving, message: All members are ready.}
    - {type: AuthenticationRequired, status: "False", reason: StrangersPass, message: The mode is Observe.}
    - {type: ObjectStoreReachable, status: "True", reason: Reachable, message: The object store responds.}
