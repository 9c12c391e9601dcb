ackResourceMetadata:
  arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders/backup/01763990000000-0a1b2c3d
  ownerAccountID: "000000000000"
  partition: aws
  region: us-east-1
backupCreationDateTime: 2025-11-24T13:13:20Z
backupDateTime: 2025-11-24T13:13:22Z
backupSizeBytes: 4096
backupStatus: AVAILABLE
backupType: USER
conditions:
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: The table can be restored from the backup.
  observedGeneration: 1
  reason: Available
  status: "True"
  type: Ready
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: The table can be restored from the backup.
  observedGeneration: 1
  reason: Available
  status: "True"
  type: ACK.ResourceSynced
itemCount: 3
observedGeneration: 1
pool: default
