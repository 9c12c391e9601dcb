ackResourceMetadata:
  arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
  ownerAccountID: "000000000000"
  partition: aws
  region: us-east-1
conditions:
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: The table serves requests.
  observedGeneration: 1
  reason: Active
  status: "True"
  type: Ready
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: The table matches its spec.
  observedGeneration: 1
  reason: Active
  status: "True"
  type: ACK.ResourceSynced
creationDateTime: 2025-11-24T16:00:00Z
itemCount: 3
observedGeneration: 1
pool: default
poolID: pool-uid
tableID: b5a3c9d2
tableSizeBytes: 4096
tableStatus: ACTIVE
