asked: true
answers:
  default-a-0.default-members.shop.svc:
    node: default-a-0
    poolVersion: {current: 15, known: 16}
    zone: a
    pool: default
    formed: false

    ready: false
    version: 0.1.0
    groups: []
  default-b-0.default-members.shop.svc:
    node: default-b-0
    poolVersion: {current: 15, known: 16}
    zone: b
    pool: default
    formed: false

    ready: false
    version: 0.1.0
    groups: []
  default-c-0.default-members.shop.svc:
    node: default-c-0
    poolVersion: {current: 15, known: 16}
    zone: c
    pool: default
    formed: false

    ready: false
    version: 0.1.0
    groups: []
