asked: true
answers:
  default-a-0.default-members.shop.svc:
    node: default-a-0
    poolVersion: {current: 15, known: 16}
    zone: a
    formed: true
    poolId: pool-uid
    ready: false
    notReady: [the vector indexes are still loading]
    groups: [{group: -1, role: LEADER}, {group: 0, role: LEADER}, {group: 1, role: LEADER}, {group: 2, role: LEADER}]
  default-b-0.default-members.shop.svc:
    node: default-b-0
    poolVersion: {current: 15, known: 16}
    zone: b
    formed: true
    poolId: pool-uid
    ready: false
    notReady: [the vector indexes are still loading]
  default-c-0.default-members.shop.svc:
    node: default-c-0
    poolVersion: {current: 15, known: 16}
    zone: c
    formed: true
    poolId: pool-uid
    ready: false
    notReady: [the vector indexes are still loading]
