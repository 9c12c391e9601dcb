# What the schema adds to the spec of pool.yaml.
cells: 1
region: us-east-1
hibernated: false
storage:
  whenScaled: Retain
  whenLost: Rebuild
timeToLive:
  sweepRate: 1000000
  paused: false
