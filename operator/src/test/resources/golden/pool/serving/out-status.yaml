access:
  authentication: None
cells: 1
conditions:
- lastTransitionTime: 2026-11-23T11:00:00Z
  message: All members are serving.
  observedGeneration: 2
  reason: Serving
  status: "True"
  type: Ready
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: "Not all members have applied spec.authentication: Required yet."
  observedGeneration: 2
  reason: MembersDiffer
  status: "False"
  type: AuthenticationRequired
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: "Some members have not been restarted with the restrictions, or run a release without them."
  observedGeneration: 2
  reason: Updating
  status: "False"
  type: AWSAccessRestricted
endpoint: http://default.shop.svc:8000
formed: true
groupsWithLeader: 3
initialReplicationGroups: 3
members: 3
membership:
  size: 10Gi
  zones:
  - name: a
  - name: b
  - name: c
observedGeneration: 2
poolID: pool-uid
replicationGroups: 3
selector: "app.kubernetes.io/name=tepui-storage-node,tepui.dev/pool=default,tepui.dev/zone=a"
storage:
  size: 10Gi
version:
  current: 15
  keptBackBy:
  - default-c-0.default-members.shop.svc
zoneNames: "a,b,c"
zones:
- members: 1
  name: a
  readyMembers: 1
- members: 1
  name: b
  readyMembers: 1
- members: 1
  name: c
  readyMembers: 1
