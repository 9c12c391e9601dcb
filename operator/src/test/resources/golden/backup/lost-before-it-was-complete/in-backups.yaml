- id: 01763990000000-ffffffff
  arn: arn:aws:dynamodb:us-east-1:000000000000:table/orders/backup/01763990000000-ffffffff
  name: before-migration
  type: USER
  status: AVAILABLE
  tableName: orders
  tableArn: arn:aws:dynamodb:us-east-1:000000000000:table/orders
  createdAt: 1763990000.125
  itemCount: 3
  sizeBytes: 4096
  resource: another-uid
