- id: 01763990000000-0a1b2c3d
  arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders/backup/01763990000000-0a1b2c3d
  name: before-migration
  type: USER
  status: FAILED
  failure: The changes since its request exceeded the disk space for unarchived changes.
  tableName: orders
  tableArn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
  createdAt: 1763990000.125
  itemCount: 3
  sizeBytes: 4096
  resource: backup-uid
