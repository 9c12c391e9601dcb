budgetExists: true
asked: true
answers:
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
    placement: {version: 9, members: "a/default-a-0.default-members.shop.svc,a/default-a-1.default-members.shop.svc,b/default-b-0.default-members.shop.svc,b/default-b-1.default-members.shop.svc,c/default-c-0.default-members.shop.svc,c/default-c-1.default-members.shop.svc", cells: 2, groups: [{cell: 0}, {cell: 1}, {cell: 0}, {cell: 1}]}
    groups: [{group: 1, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}]
  default-b-0.default-members.shop.svc:
    node: default-b-0
    poolVersion: {current: 15, known: 16}
    zone: b
    pool: default
    formed: true
    poolId: pool-uid
    ready: true
    version: 0.1.0
    timeToLive: {sweepRate: 1000000, paused: false}
    placement: {version: 9, members: "a/default-a-0.default-members.shop.svc,a/default-a-1.default-members.shop.svc,b/default-b-0.default-members.shop.svc,b/default-b-1.default-members.shop.svc,c/default-c-0.default-members.shop.svc,c/default-c-1.default-members.shop.svc", cells: 2, groups: [{cell: 0}, {cell: 1}, {cell: 0}, {cell: 1}]}
    groups: [{group: -1, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}, {group: 0, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}]
  default-c-0.default-members.shop.svc:
    node: default-c-0
    poolVersion: {current: 15, known: 16}
    zone: c
    pool: default
    formed: true
    poolId: pool-uid
    ready: true
    version: 0.1.0
    timeToLive: {sweepRate: 1000000, paused: false}
    placement: {version: 9, members: "a/default-a-0.default-members.shop.svc,a/default-a-1.default-members.shop.svc,b/default-b-0.default-members.shop.svc,b/default-b-1.default-members.shop.svc,c/default-c-0.default-members.shop.svc,c/default-c-1.default-members.shop.svc", cells: 2, groups: [{cell: 0}, {cell: 1}, {cell: 0}, {cell: 1}]}
    groups: [{group: 2, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}]
  default-c-1.default-members.shop.svc:
    node: default-c-1
    poolVersion: {current: 15, known: 16}
    zone: c
    pool: default
    formed: true
    poolId: pool-uid
    ready: true
    version: 0.1.0
    timeToLive: {sweepRate: 1000000, paused: false}
    placement: {version: 9, members: "a/default-a-0.default-members.shop.svc,a/default-a-1.default-members.shop.svc,b/default-b-0.default-members.shop.svc,b/default-b-1.default-members.shop.svc,c/default-c-0.default-members.shop.svc,c/default-c-1.default-members.shop.svc", cells: 2, groups: [{cell: 0}, {cell: 1}, {cell: 0}, {cell: 1}]}
    groups: [{group: 3, role: LEADER, leader: "x:8010", term: 1, appliedIndex: 1, committedIndex: 1}]
