budgetExists: true
asked: true
answers:
  default-b-0.default-members.shop.svc:
    node: default-b-0
    poolVersion: {current: 15, known: 16}
    zone: b
    pool: default
    formed: true
    poolId: pool-uid
    ready: false
    version: 0.1.0
    groups: [{group: -1, role: FOLLOWER, term: 1, appliedIndex: 1, committedIndex: 1}, {group: 0, role: FOLLOWER, term: 1, appliedIndex: 1, committedIndex: 1}]
