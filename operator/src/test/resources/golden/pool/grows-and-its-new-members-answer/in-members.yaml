budgetExists: true
asked: true
answers:
  default-a-0.default-members.shop.svc:
    node: default-a-0
    poolVersion: {current: 15, known: 16}
    zone: a
    pool: default
    formed: true
    poolId: pool-uid
    ready: true
    version: 0.1.0
    timeToLive: {sweepRate: 1000000, paused: false}
    placement: {version: 1, members: "a/default-a-0.default-members.shop.svc", cells: 1, groups: [{cell: 0}, {cell: 0}, {cell: 0}, {cell: 0}]}
    groups: [{group: -1, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}, {group: 0, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}, {group: 1, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}, {group: 2, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}, {group: 3, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}]
  default-a-1.default-members.shop.svc:
    node: default-a-1
    poolVersion: {current: 15, known: 16}
    zone: a
    pool: default
    formed: true
    poolId: pool-uid
    ready: true
    version: 0.1.0
    timeToLive: {sweepRate: 1000000, paused: false}
    placement: {version: 0, members: "a/default-a-0.default-members.shop.svc,a/default-a-1.default-members.shop.svc", cells: 2, groups: [{cell: 0}, {cell: 1}, {cell: 0}, {cell: 1}]}
    groups: []
