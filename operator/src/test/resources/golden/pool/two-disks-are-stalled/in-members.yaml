asked: true
answers:
  default-a-0.default-members.shop.svc:
    node: default-a-0
    poolVersion: {current: 15, known: 16}
    zone: a
    formed: true
    poolId: pool-uid
    ready: true
    groups:
    - {group: -1, role: LEADER, peers: [a, b, c]}
    - {group: 0, role: LEADER, peers: [a, b, c]}
    - {group: 1, role: LEADER, peers: [a, b, c]}
    - {group: 2, role: LEADER, peers: [a, b, c]}
  default-b-0.default-members.shop.svc:
    node: default-b-0
    poolVersion: {current: 15, known: 16}
    zone: b
    formed: true
    poolId: pool-uid
    ready: false
    disk: {totalBytes: 100, freeBytes: 90, fault: stalled}
    groups:
    - {group: -1, role: FOLLOWER}
    - {group: 0, role: FOLLOWER}
    - {group: 1, role: FOLLOWER}
    - {group: 2, role: FOLLOWER}
  default-c-0.default-members.shop.svc:
    node: default-c-0
    poolVersion: {current: 15, known: 16}
    zone: c
    formed: true
    poolId: pool-uid
    ready: false
    disk: {totalBytes: 100, freeBytes: 90, fault: stalled}
    groups:
    - {group: -1, role: FOLLOWER}
    - {group: 0, role: FOLLOWER}
    - {group: 1, role: FOLLOWER}
    - {group: 2, role: FOLLOWER}
