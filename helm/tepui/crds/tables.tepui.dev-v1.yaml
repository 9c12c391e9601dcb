# Generated from the Java model by 'make crds'. Do not edit.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "tables.tepui.dev"
spec:
  group: "tepui.dev"
  names:
    kind: "Table"
    categories:
    - "tepui"
    plural: "tables"
    shortNames:
    - "ddbt"
    singular: "table"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "READY"
      priority: 0
      type: "string"
    - jsonPath: ".spec.tableName"
      name: "TABLE"
      priority: 0
      type: "string"
    - jsonPath: ".status.tableStatus"
      name: "STATUS"
      priority: 0
      type: "string"
    - jsonPath: ".status.itemCount"
      name: "ITEMS"
      priority: 0
      type: "integer"
    - jsonPath: ".status.tableSizeBytes"
      name: "SIZE"
      priority: 0
      type: "integer"
    - jsonPath: ".status.provisionedThroughput.readCapacityUnits"
      name: "RCU"
      priority: 0
      type: "integer"
    - jsonPath: ".status.provisionedThroughput.writeCapacityUnits"
      name: "WCU"
      priority: 0
      type: "integer"
    - jsonPath: ".status.pool"
      name: "POOL"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A Table is a DynamoDB table that a StoragePool stores. Its fields\
          \ are compatible with the Table of AWS Controllers for Kubernetes (ACK).\
          \ After you delete the resource, the pool keeps the table for the undo period,\
          \ and applying the resource again brings it back. The annotation `tepui.dev/deletion-policy`\
          \ changes that: `delete` deletes the table permanently, and `retain` lets\
          \ it keep serving."
        properties:
          spec:
            description: "The desired state of the table. An omitted field is unmanaged:\
              \ the table keeps its current value, which clients can change through\
              \ the DynamoDB API. The exceptions are `billingMode`, which has a default,\
              \ and `autoscaling`, `migration` and the resource policies, which are\
              \ removed with their fields."
            properties:
              allowClonesTo:
                description: "The namespaces whose Tables may clone this table with\
                  \ `restoreFrom.namespace`. They can read all its items, at any recovery\
                  \ point and in any of its backups. Defaults to none."
                items:
                  pattern: "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"
                  type: "string"
                maxItems: 64
                type: "array"
                x-kubernetes-list-type: "set"
              attributeDefinitions:
                description: "The names and types of the attributes that the keys\
                  \ and search schemas of the table and its indexes use. A definition\
                  \ that none of them uses is ignored."
                items:
                  properties:
                    attributeName:
                      description: "The name of the attribute, 1 to 255 characters."
                      maxLength: 255
                      minLength: 1
                      type: "string"
                    attributeType:
                      description: "The type of the attribute: `S` (string), `N` (number)\
                        \ or `B` (binary). Write `\"N\"` in quotes, because kubectl\
                        \ parses a bare N as false. Immutable while a key or a search\
                        \ schema uses the attribute."
                      enum:
                      - "B"
                      - "N"
                      - "S"
                      type: "string"
                  required:
                  - "attributeName"
                  - "attributeType"
                  type: "object"
                maxItems: 170
                type: "array"
                x-kubernetes-list-map-keys:
                - "attributeName"
                x-kubernetes-list-type: "map"
              autoscaling:
                description: "Scales provisioned capacity automatically with the load.\
                  \ `provisionedThroughput` is then only the initial capacity. Capacity\
                  \ without a range here can be scaled through the Application Auto\
                  \ Scaling API. Applies only if `billingMode` is `PROVISIONED`."
                properties:
                  indexes:
                    description: "The autoscaling ranges of global secondary indexes."
                    items:
                      properties:
                        indexName:
                          description: "The name of an index in `globalSecondaryIndexes`."
                          maxLength: 255
                          type: "string"
                        read:
                          description: "The autoscaling range of the index's read\
                            \ capacity. If omitted, this resource does not scale it."
                          properties:
                            maxCapacityUnits:
                              description: "The maximum provisioned capacity, in capacity\
                                \ units. Must be at least `minCapacityUnits`."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                            minCapacityUnits:
                              description: "The minimum provisioned capacity, in capacity\
                                \ units."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                            targetUtilizationPercent:
                              description: "The target ratio of consumed to provisioned\
                                \ capacity, from 20 to 90 percent. Defaults to 70."
                              format: "int32"
                              maximum: 90.0
                              minimum: 20.0
                              type: "integer"
                          required:
                          - "maxCapacityUnits"
                          - "minCapacityUnits"
                          type: "object"
                          x-kubernetes-validations:
                          - message: "minCapacityUnits must be less than or equal\
                              \ to maxCapacityUnits"
                            rule: "self.minCapacityUnits <= self.maxCapacityUnits"
                        write:
                          description: "The autoscaling range of the index's write\
                            \ capacity. If omitted, this resource does not scale it."
                          properties:
                            maxCapacityUnits:
                              description: "The maximum provisioned capacity, in capacity\
                                \ units. Must be at least `minCapacityUnits`."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                            minCapacityUnits:
                              description: "The minimum provisioned capacity, in capacity\
                                \ units."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                            targetUtilizationPercent:
                              description: "The target ratio of consumed to provisioned\
                                \ capacity, from 20 to 90 percent. Defaults to 70."
                              format: "int32"
                              maximum: 90.0
                              minimum: 20.0
                              type: "integer"
                          required:
                          - "maxCapacityUnits"
                          - "minCapacityUnits"
                          type: "object"
                          x-kubernetes-validations:
                          - message: "minCapacityUnits must be less than or equal\
                              \ to maxCapacityUnits"
                            rule: "self.minCapacityUnits <= self.maxCapacityUnits"
                      required:
                      - "indexName"
                      type: "object"
                    maxItems: 20
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "indexName"
                    x-kubernetes-list-type: "map"
                  read:
                    description: "The autoscaling range of the table's read capacity.\
                      \ If omitted, this resource does not scale it."
                    properties:
                      maxCapacityUnits:
                        description: "The maximum provisioned capacity, in capacity\
                          \ units. Must be at least `minCapacityUnits`."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      minCapacityUnits:
                        description: "The minimum provisioned capacity, in capacity\
                          \ units."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      targetUtilizationPercent:
                        description: "The target ratio of consumed to provisioned\
                          \ capacity, from 20 to 90 percent. Defaults to 70."
                        format: "int32"
                        maximum: 90.0
                        minimum: 20.0
                        type: "integer"
                    required:
                    - "maxCapacityUnits"
                    - "minCapacityUnits"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "minCapacityUnits must be less than or equal to maxCapacityUnits"
                      rule: "self.minCapacityUnits <= self.maxCapacityUnits"
                  write:
                    description: "The autoscaling range of the table's write capacity.\
                      \ If omitted, this resource does not scale it."
                    properties:
                      maxCapacityUnits:
                        description: "The maximum provisioned capacity, in capacity\
                          \ units. Must be at least `minCapacityUnits`."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      minCapacityUnits:
                        description: "The minimum provisioned capacity, in capacity\
                          \ units."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      targetUtilizationPercent:
                        description: "The target ratio of consumed to provisioned\
                          \ capacity, from 20 to 90 percent. Defaults to 70."
                        format: "int32"
                        maximum: 90.0
                        minimum: 20.0
                        type: "integer"
                    required:
                    - "maxCapacityUnits"
                    - "minCapacityUnits"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "minCapacityUnits must be less than or equal to maxCapacityUnits"
                      rule: "self.minCapacityUnits <= self.maxCapacityUnits"
                type: "object"
              billingMode:
                description: "The capacity mode: `PROVISIONED`, or `PAY_PER_REQUEST`\
                  \ for on-demand. You can change it at any time. A new table defaults\
                  \ to `PROVISIONED`, as in DynamoDB."
                enum:
                - "PAY_PER_REQUEST"
                - "PROVISIONED"
                type: "string"
              continuousBackups:
                description: "Configures point-in-time recovery (PITR), which requires\
                  \ `spec.objectStore` in the StoragePool. Disabled by default."
                properties:
                  pointInTimeRecoveryEnabled:
                    description: "If true, you can restore the table to any second\
                      \ of the recovery period. Setting it to false discards all recovery\
                      \ points."
                    type: "boolean"
                  recoveryPeriodInDays:
                    description: "The recovery period, from 1 to 35 days. Defaults\
                      \ to 35. Reducing it discards the earlier recovery points immediately.\
                      \ It has no effect unless `pointInTimeRecoveryEnabled` is true."
                    format: "int32"
                    maximum: 35.0
                    minimum: 1.0
                    type: "integer"
                type: "object"
              contributorInsights:
                description: "Enables or disables Contributor Insights, which tracks\
                  \ the table's most accessed and most throttled partition keys. Each\
                  \ global secondary index has its own setting. A new table defaults\
                  \ to `DISABLED`."
                enum:
                - "DISABLE"
                - "DISABLED"
                - "ENABLE"
                - "ENABLED"
                type: "string"
              contributorInsightsMode:
                description: "The keys that Contributor Insights tracks. Applies only\
                  \ if `contributorInsights` enables it. A new table defaults to `ACCESSED_AND_THROTTLED_KEYS`."
                enum:
                - "ACCESSED_AND_THROTTLED_KEYS"
                - "THROTTLED_KEYS"
                type: "string"
              deletionProtectionEnabled:
                description: "If true, neither DeleteTable nor deleting this resource\
                  \ deletes the table. It does not protect against the deletion of\
                  \ the namespace or a restore in place. A new table defaults to false."
                type: "boolean"
              globalSecondaryIndexes:
                description: "Up to 20 global secondary indexes. You can add and remove\
                  \ them while the table is in use. If the field is omitted, the table\
                  \ keeps its current indexes. An empty list deletes them."
                items:
                  properties:
                    contributorInsights:
                      description: "Enables or disables Contributor Insights for the\
                        \ partition keys of the index. A new index defaults to `DISABLED`."
                      enum:
                      - "DISABLE"
                      - "DISABLED"
                      - "ENABLE"
                      - "ENABLED"
                      type: "string"
                    contributorInsightsMode:
                      description: "The keys that Contributor Insights tracks. Applies\
                        \ only if `contributorInsights` of the index enables it. A\
                        \ new index defaults to `ACCESSED_AND_THROTTLED_KEYS`."
                      enum:
                      - "ACCESSED_AND_THROTTLED_KEYS"
                      - "THROTTLED_KEYS"
                      type: "string"
                    indexName:
                      description: "The name of the index: 3 to 255 letters, digits,\
                        \ underscores, hyphens and dots. It must be unique among all\
                        \ indexes of the table."
                      maxLength: 255
                      type: "string"
                      x-kubernetes-validations:
                      - message: "Invalid table/index name.  Table/index names must\
                          \ be between 3 and 255 characters long, and may contain\
                          \ only the characters a-z, A-Z, 0-9, '_', '-', and '.'"
                        rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                    keySchema:
                      description: "The key of the index: one to four `HASH` attributes,\
                        \ followed by up to four `RANGE` attributes. Immutable."
                      items:
                        properties:
                          attributeName:
                            description: "The name of an attribute in `attributeDefinitions`."
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          keyType:
                            description: "The role of the attribute: `HASH` for the\
                              \ partition key, or `RANGE` for the sort key."
                            enum:
                            - "HASH"
                            - "RANGE"
                            type: "string"
                        required:
                        - "attributeName"
                        - "keyType"
                        type: "object"
                      maxItems: 8
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                      x-kubernetes-validations:
                      - message: "1 validation error detected: Value at 'KeySchema'\
                          \ failed to satisfy constraint: Member must have length\
                          \ greater than or equal to 1"
                        rule: "size(self) >= 1"
                      - message: "Invalid KeySchema: The first KeySchemaElement is\
                          \ not a HASH key type"
                        rule: "size(self) == 0 || self[0].keyType == 'HASH'"
                      - message: "Invalid KeySchema: All HASH key elements must come\
                          \ before the RANGE key elements"
                        rule: "self.filter(k, k.keyType == 'HASH') + self.filter(k,\
                          \ k.keyType == 'RANGE') == self"
                      - message: "Invalid KeySchema: A global secondary index can\
                          \ have at most 4 HASH and 4 RANGE key elements"
                        rule: "size(self.filter(k, k.keyType == 'HASH')) <= 4 && size(self.filter(k,\
                          \ k.keyType == 'RANGE')) <= 4"
                      - message: "Both the Hash Key and the Range Key element in the\
                          \ KeySchema have the same name"
                        rule: "self.all(k, self.exists_one(o, o.attributeName == k.attributeName))"
                      - message: "keySchema of a global secondary index is immutable.\
                          \ To change it, remove the index from globalSecondaryIndexes,\
                          \ apply the manifest, and add the index again"
                        rule: "self == oldSelf"
                    onDemandThroughput:
                      description: "The maximum throughput of the index. Applies only\
                        \ if `billingMode` is `PAY_PER_REQUEST`."
                      properties:
                        maxReadRequestUnits:
                          description: "The maximum read request units per second:\
                            \ at least 1, or -1 for no limit."
                          format: "int64"
                          type: "integer"
                        maxWriteRequestUnits:
                          description: "The maximum write request units per second:\
                            \ at least 1, or -1 for no limit."
                          format: "int64"
                          type: "integer"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "One or more parameter values were invalid: Requested\
                          \ MaxReadRequestUnits for OnDemandThroughput for index is\
                          \ outside of valid range"
                        rule: "!has(self.maxReadRequestUnits) || self.maxReadRequestUnits\
                          \ == -1 || self.maxReadRequestUnits >= 1"
                      - message: "One or more parameter values were invalid: Requested\
                          \ MaxWriteRequestUnits for OnDemandThroughput for index\
                          \ is outside of valid range"
                        rule: "!has(self.maxWriteRequestUnits) || self.maxWriteRequestUnits\
                          \ == -1 || self.maxWriteRequestUnits >= 1"
                    projection:
                      description: "The attributes that are copied into the index\
                        \ in addition to the keys. Required. Immutable."
                      properties:
                        nonKeyAttributes:
                          description: "Up to 20 non-key attributes to copy into the\
                            \ index. Required with `INCLUDE`, and not allowed with\
                            \ other projection types."
                          items:
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          maxItems: 20
                          type: "array"
                          x-kubernetes-list-type: "set"
                        projectionType:
                          description: "Selects the attributes in the index: `ALL`,\
                            \ `KEYS_ONLY`, or `INCLUDE` for the keys and `nonKeyAttributes`."
                          enum:
                          - "ALL"
                          - "INCLUDE"
                          - "KEYS_ONLY"
                          type: "string"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "projection of a global secondary index is immutable.\
                          \ To change it, remove the index from globalSecondaryIndexes,\
                          \ apply the manifest, and add the index again"
                        rule: "(has(self.projectionType) ? self.projectionType : '')\
                          \ == (has(oldSelf.projectionType) ? oldSelf.projectionType\
                          \ : '') && (has(self.nonKeyAttributes) ? self.nonKeyAttributes\
                          \ : []) == (has(oldSelf.nonKeyAttributes) ? oldSelf.nonKeyAttributes\
                          \ : [])"
                      - message: "One or more parameter values were invalid: ProjectionType\
                          \ is not INCLUDE, but NonKeyAttributes is specified"
                        messageExpression: "'One or more parameter values were invalid:\
                          \ ProjectionType is ' + (self.projectionType == 'ALL' ?\
                          \ 'ALL' : 'KEYS_ONLY') + ', but NonKeyAttributes is specified'"
                        rule: "!has(self.projectionType) || self.projectionType ==\
                          \ 'INCLUDE' || !has(self.nonKeyAttributes) || size(self.nonKeyAttributes)\
                          \ == 0"
                      - message: "One or more parameter values were invalid: ProjectionType\
                          \ is INCLUDE, but NonKeyAttributes is not specified"
                        rule: "!has(self.projectionType) || self.projectionType !=\
                          \ 'INCLUDE' || (has(self.nonKeyAttributes) && size(self.nonKeyAttributes)\
                          \ > 0)"
                    provisionedThroughput:
                      description: "The provisioned capacity of the index. Required\
                        \ if `billingMode` is `PROVISIONED`, unless `autoscaling.indexes`\
                        \ has both a read and a write range for the index, or `restoreFrom`\
                        \ is set."
                      properties:
                        readCapacityUnits:
                          description: "Read capacity units (RCU). One unit is one\
                            \ strongly consistent read of up to 4 KB per second. Must\
                            \ be at least 1 in provisioned mode."
                          format: "int64"
                          minimum: 0.0
                          type: "integer"
                        writeCapacityUnits:
                          description: "Write capacity units (WCU). One unit is one\
                            \ write of up to 1 KB per second. Must be at least 1 in\
                            \ provisioned mode."
                          format: "int64"
                          minimum: 0.0
                          type: "integer"
                      required:
                      - "readCapacityUnits"
                      - "writeCapacityUnits"
                      type: "object"
                    warmThroughput:
                      description: "The warm throughput of the index. It is stored\
                        \ and reported through the DynamoDB API, but reserves no capacity\
                        \ and does not affect throttling."
                      properties:
                        readUnitsPerSecond:
                          description: "The read units per second to report as warm\
                            \ throughput."
                          format: "int64"
                          minimum: 1.0
                          type: "integer"
                        writeUnitsPerSecond:
                          description: "The write units per second to report as warm\
                            \ throughput."
                          format: "int64"
                          minimum: 1.0
                          type: "integer"
                      type: "object"
                  required:
                  - "indexName"
                  - "keySchema"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "One or more parameter values were invalid: Unknown ProjectionType:\
                      \ null"
                    messageExpression: "'One or more parameter values were invalid:\
                      \ Unknown ProjectionType: null for index: ' + self.indexName"
                    rule: "has(self.projection) && has(self.projection.projectionType)"
                maxItems: 20
                type: "array"
                x-kubernetes-list-map-keys:
                - "indexName"
                x-kubernetes-list-type: "map"
              keySchema:
                description: "The primary key: a `HASH` attribute (partition key),\
                  \ optionally followed by a `RANGE` attribute (sort key). Immutable."
                items:
                  properties:
                    attributeName:
                      description: "The name of an attribute in `attributeDefinitions`."
                      maxLength: 255
                      minLength: 1
                      type: "string"
                    keyType:
                      description: "The role of the attribute: `HASH` for the partition\
                        \ key, or `RANGE` for the sort key."
                      enum:
                      - "HASH"
                      - "RANGE"
                      type: "string"
                  required:
                  - "attributeName"
                  - "keyType"
                  type: "object"
                maxItems: 2
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "1 validation error detected: Value at 'KeySchema' failed\
                    \ to satisfy constraint: Member must have length greater than\
                    \ or equal to 1"
                  rule: "size(self) >= 1"
                - message: "Invalid KeySchema: The first KeySchemaElement is not a\
                    \ HASH key type"
                  rule: "size(self) == 0 || self[0].keyType == 'HASH'"
                - message: "Invalid KeySchema: The second KeySchemaElement is not\
                    \ a RANGE key type"
                  rule: "size(self) != 2 || self[1].keyType == 'RANGE'"
                - message: "Both the Hash Key and the Range Key element in the KeySchema\
                    \ have the same name"
                  rule: "size(self) != 2 || self[0].attributeName != self[1].attributeName"
                - message: "keySchema is immutable: the primary key of a table cannot\
                    \ change. Create a new table instead"
                  rule: "self == oldSelf"
              localSecondaryIndexes:
                description: "Up to 5 local secondary indexes, each with the table's\
                  \ partition key and a different sort key. They can only be created\
                  \ together with the table. Immutable."
                items:
                  properties:
                    indexName:
                      description: "The name of the index: 3 to 255 letters, digits,\
                        \ underscores, hyphens and dots. It must be unique among all\
                        \ indexes of the table."
                      maxLength: 255
                      type: "string"
                      x-kubernetes-validations:
                      - message: "Invalid table/index name.  Table/index names must\
                          \ be between 3 and 255 characters long, and may contain\
                          \ only the characters a-z, A-Z, 0-9, '_', '-', and '.'"
                        rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                    keySchema:
                      description: "The key of the index: the table's `HASH` attribute,\
                        \ followed by one `RANGE` attribute."
                      items:
                        properties:
                          attributeName:
                            description: "The name of an attribute in `attributeDefinitions`."
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          keyType:
                            description: "The role of the attribute: `HASH` for the\
                              \ partition key, or `RANGE` for the sort key."
                            enum:
                            - "HASH"
                            - "RANGE"
                            type: "string"
                        required:
                        - "attributeName"
                        - "keyType"
                        type: "object"
                      maxItems: 2
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                      x-kubernetes-validations:
                      - message: "1 validation error detected: Value at 'KeySchema'\
                          \ failed to satisfy constraint: Member must have length\
                          \ greater than or equal to 1"
                        rule: "size(self) >= 1"
                      - message: "Invalid KeySchema: The first KeySchemaElement is\
                          \ not a HASH key type"
                        rule: "size(self) == 0 || self[0].keyType == 'HASH'"
                      - message: "Invalid KeySchema: The second KeySchemaElement is\
                          \ not a RANGE key type"
                        rule: "size(self) != 2 || self[1].keyType == 'RANGE'"
                      - message: "Both the Hash Key and the Range Key element in the\
                          \ KeySchema have the same name"
                        rule: "size(self) != 2 || self[0].attributeName != self[1].attributeName"
                    projection:
                      description: "The attributes that are copied into the index\
                        \ in addition to the keys. Required."
                      properties:
                        nonKeyAttributes:
                          description: "Up to 20 non-key attributes to copy into the\
                            \ index. Required with `INCLUDE`, and not allowed with\
                            \ other projection types."
                          items:
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          maxItems: 20
                          type: "array"
                          x-kubernetes-list-type: "set"
                        projectionType:
                          description: "Selects the attributes in the index: `ALL`,\
                            \ `KEYS_ONLY`, or `INCLUDE` for the keys and `nonKeyAttributes`."
                          enum:
                          - "ALL"
                          - "INCLUDE"
                          - "KEYS_ONLY"
                          type: "string"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "One or more parameter values were invalid: ProjectionType\
                          \ is not INCLUDE, but NonKeyAttributes is specified"
                        messageExpression: "'One or more parameter values were invalid:\
                          \ ProjectionType is ' + (self.projectionType == 'ALL' ?\
                          \ 'ALL' : 'KEYS_ONLY') + ', but NonKeyAttributes is specified'"
                        rule: "!has(self.projectionType) || self.projectionType ==\
                          \ 'INCLUDE' || !has(self.nonKeyAttributes) || size(self.nonKeyAttributes)\
                          \ == 0"
                      - message: "One or more parameter values were invalid: ProjectionType\
                          \ is INCLUDE, but NonKeyAttributes is not specified"
                        rule: "!has(self.projectionType) || self.projectionType !=\
                          \ 'INCLUDE' || (has(self.nonKeyAttributes) && size(self.nonKeyAttributes)\
                          \ > 0)"
                  required:
                  - "indexName"
                  - "keySchema"
                  type: "object"
                  x-kubernetes-validations:
                  - fieldPath: ".keySchema"
                    message: "One or more parameter values were invalid: Index KeySchema\
                      \ does not have a range key for index"
                    messageExpression: "'One or more parameter values were invalid:\
                      \ Index KeySchema does not have a range key for index: ' + self.indexName"
                    rule: "size(self.keySchema) != 1"
                  - message: "One or more parameter values were invalid: Unknown ProjectionType:\
                      \ null"
                    messageExpression: "'One or more parameter values were invalid:\
                      \ Unknown ProjectionType: null for index: ' + self.indexName"
                    rule: "has(self.projection) && has(self.projection.projectionType)"
                maxItems: 5
                type: "array"
                x-kubernetes-list-map-keys:
                - "indexName"
                x-kubernetes-list-type: "map"
              migration:
                description: "Migrates a live table from DynamoDB or another compatible\
                  \ endpoint into this table, which must be new or empty. The table\
                  \ rejects writes until the cutover. Removing the field after the\
                  \ cutover ends the migration once no more late changes are expected,\
                  \ which takes at least 15 minutes from the cutover. It cannot be\
                  \ removed earlier."
                properties:
                  copy:
                    description: "Configures the initial copy. Defaults to a rate-limited\
                      \ parallel Scan."
                    properties:
                      export:
                        description: "An export of the source table in Amazon S3,\
                          \ which is loaded instead of a Scan."
                        properties:
                          bucket:
                            description: "The name of the bucket that holds the export."
                            maxLength: 63
                            minLength: 3
                            type: "string"
                          manifestKey:
                            description: "The key of the export's `manifest-summary.json`."
                            maxLength: 1024
                            minLength: 1
                            type: "string"
                        required:
                        - "bucket"
                        - "manifestKey"
                        type: "object"
                      maxReadCapacityUnits:
                        description: "The maximum read capacity units per second that\
                          \ Scans consume at the source. Defaults to 1000."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      segments:
                        description: "The number of segments of the parallel Scan.\
                          \ Defaults to 8."
                        format: "int32"
                        maximum: 64.0
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  primary:
                    description: "The table that applications write to: `Source` or\
                      \ `Target`. To cut over, stop the writes to the source and then\
                      \ set `Target`. Setting `Source` again rolls back, which requires\
                      \ `reverseReplication`. Defaults to `Source`."
                    enum:
                    - "Source"
                    - "Target"
                    type: "string"
                  quietPeriodSeconds:
                    description: "How long a cutover or a rollback waits for changes\
                      \ that the source's stream delivers late. Writes pause for about\
                      \ two seconds longer than this. Defaults to 10."
                    format: "int64"
                    maximum: 900.0
                    minimum: 1.0
                    type: "integer"
                  reverseReplication:
                    description: "If true, the pool writes this table's changes to\
                      \ the source after the cutover, so that you can roll back. It\
                      \ cannot be enabled after the cutover. Defaults to false."
                    type: "boolean"
                  source:
                    description: "The table to migrate from. It needs a stream with\
                      \ `NEW_IMAGE` or `NEW_AND_OLD_IMAGES`, and this table's key\
                      \ schema."
                    properties:
                      credentialsSecretName:
                        description: "A Secret with the keys `AWS_ACCESS_KEY_ID`,\
                          \ `AWS_SECRET_ACCESS_KEY`, and optionally `AWS_SESSION_TOKEN`\
                          \ and `ca.crt`. It must be in the same namespace and have\
                          \ the label `tepui.dev/external-credentials: \"true\"`.\
                          \ Required with `endpoint` or `streamsEndpoint`. If omitted,\
                          \ members use their own AWS identity, and the pool's `allowedMigrationSources`\
                          \ must list the source."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                        type: "string"
                        x-kubernetes-validations:
                        - message: "the name of a Secret with credentials must not\
                            \ end with -runtime, which is reserved for the Secrets\
                            \ of functions"
                          rule: "!self.endsWith('-runtime')"
                      endpoint:
                        description: "The HTTP or HTTPS URL of the source's DynamoDB\
                          \ API. Defaults to AWS's endpoint for the region. Immutable."
                        maxLength: 512
                        type: "string"
                      region:
                        description: "The region of the source table, such as `eu-west-1`.\
                          \ Immutable."
                        maxLength: 63
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      streamsEndpoint:
                        description: "The HTTP or HTTPS URL of the source's DynamoDB\
                          \ Streams API. Defaults to `endpoint` if that is set, and\
                          \ otherwise to AWS's endpoint for the region. Immutable."
                        maxLength: 512
                        type: "string"
                      tableName:
                        description: "The name of the source table. Immutable."
                        maxLength: 255
                        minLength: 3
                        type: "string"
                        x-kubernetes-validations:
                        - message: "Invalid table/index name.  Table/index names must\
                            \ be between 3 and 255 characters long, and may contain\
                            \ only the characters a-z, A-Z, 0-9, '_', '-', and '.'"
                          rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                    required:
                    - "region"
                    - "tableName"
                    type: "object"
                    x-kubernetes-validations:
                    - fieldPath: ".endpoint"
                      message: "endpoint must be an http or https URL with a host,\
                        \ and without credentials or a fragment"
                      rule: "!has(self.endpoint) || self.endpoint.matches('^https?://[^/?#@\\\
                        \\s]+([/?][^#\\\\s]*)?$')"
                    - fieldPath: ".streamsEndpoint"
                      message: "streamsEndpoint must be an http or https URL with\
                        \ a host, and without credentials or a fragment"
                      rule: "!has(self.streamsEndpoint) || self.streamsEndpoint.matches('^https?://[^/?#@\\\
                        \\s]+([/?][^#\\\\s]*)?$')"
                    - fieldPath: ".credentialsSecretName"
                      message: "endpoint and streamsEndpoint require credentialsSecretName,\
                        \ because members use their own AWS identity only with AWS's\
                        \ endpoints"
                      rule: "has(self.credentialsSecretName) || !has(self.endpoint)\
                        \ && !has(self.streamsEndpoint)"
                    - message: "source is immutable, except for credentialsSecretName.\
                        \ To migrate from another table, delete this Table and create\
                        \ it again"
                      rule: "(has(self.tableName) ? self.tableName : '') == (has(oldSelf.tableName)\
                        \ ? oldSelf.tableName : '') && (has(self.region) ? self.region\
                        \ : '') == (has(oldSelf.region) ? oldSelf.region : '') &&\
                        \ (has(self.endpoint) ? self.endpoint : '') == (has(oldSelf.endpoint)\
                        \ ? oldSelf.endpoint : '') && (has(self.streamsEndpoint) ?\
                        \ self.streamsEndpoint : '') == (has(oldSelf.streamsEndpoint)\
                        \ ? oldSelf.streamsEndpoint : '')"
                  verification:
                    description: "Any token. Changing it requests another verification,\
                      \ which compares every item with the source and repairs differences.\
                      \ One verification runs automatically after the copy."
                    maxLength: 256
                    minLength: 1
                    type: "string"
                required:
                - "source"
                type: "object"
              onDemandThroughput:
                description: "The maximum throughput of the table. Requests above\
                  \ it are throttled. Applies only if `billingMode` is `PAY_PER_REQUEST`.\
                  \ A new table defaults to no limit."
                properties:
                  maxReadRequestUnits:
                    description: "The maximum read request units per second: at least\
                      \ 1, or -1 for no limit."
                    format: "int64"
                    type: "integer"
                  maxWriteRequestUnits:
                    description: "The maximum write request units per second: at least\
                      \ 1, or -1 for no limit."
                    format: "int64"
                    type: "integer"
                type: "object"
                x-kubernetes-validations:
                - message: "One or more parameter values were invalid: Requested MaxReadRequestUnits\
                    \ for OnDemandThroughput for table is outside of valid range"
                  rule: "!has(self.maxReadRequestUnits) || self.maxReadRequestUnits\
                    \ == -1 || self.maxReadRequestUnits >= 1"
                - message: "One or more parameter values were invalid: Requested MaxWriteRequestUnits\
                    \ for OnDemandThroughput for table is outside of valid range"
                  rule: "!has(self.maxWriteRequestUnits) || self.maxWriteRequestUnits\
                    \ == -1 || self.maxWriteRequestUnits >= 1"
              poolRef:
                description: "The StoragePool that holds the table. Defaults to the\
                  \ pool `default` in the same namespace. Immutable."
                properties:
                  name:
                    description: "The name of a StoragePool."
                    maxLength: 40
                    minLength: 1
                    type: "string"
                  namespace:
                    description: "The namespace of a shared StoragePool. Defaults\
                      \ to that of this resource."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                required:
                - "name"
                type: "object"
                x-kubernetes-map-type: "atomic"
              provisionedThroughput:
                description: "The provisioned capacity of the table. Required if `billingMode`\
                  \ is `PROVISIONED`, unless `autoscaling` has both a read and a write\
                  \ range, or `restoreFrom` is set. With autoscaling, it is only the\
                  \ initial capacity."
                properties:
                  readCapacityUnits:
                    description: "Read capacity units (RCU). One unit is one strongly\
                      \ consistent read of up to 4 KB per second. Must be at least\
                      \ 1 in provisioned mode."
                    format: "int64"
                    minimum: 0.0
                    type: "integer"
                  writeCapacityUnits:
                    description: "Write capacity units (WCU). One unit is one write\
                      \ of up to 1 KB per second. Must be at least 1 in provisioned\
                      \ mode."
                    format: "int64"
                    minimum: 0.0
                    type: "integer"
                required:
                - "readCapacityUnits"
                - "writeCapacityUnits"
                type: "object"
              resourcePolicy:
                description: "The resource-based policy of the table and its indexes,\
                  \ as an IAM policy document in JSON. Removing the field deletes\
                  \ the policy."
                maxLength: 20480
                type: "string"
              restoreFrom:
                description: "Creates the table from a backup or from another table\
                  \ at a point in time. Set exactly one source, which must have this\
                  \ table's key schema. It has no effect on an existing table: use\
                  \ `restoreInPlace` for that."
                properties:
                  backupARN:
                    description: "The ARN of a backup in the table's pool."
                    maxLength: 1024
                    minLength: 37
                    type: "string"
                  backupName:
                    description: "The name of a backup in the table's pool, as in\
                      \ the DynamoDB API. If several backups have this name, the newest\
                      \ available one is used, preferring those of a table with the\
                      \ same name."
                    maxLength: 255
                    minLength: 3
                    type: "string"
                  backupRef:
                    description: "A Backup resource in the same namespace. The restore\
                      \ waits until the backup is available."
                    properties:
                      name:
                        description: "The name of the referenced object in the same\
                          \ namespace."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                  importARN:
                    description: "The ARN of an import. It is set when a client calls\
                      \ ImportTable. Not allowed in `restoreInPlace`."
                    maxLength: 1024
                    minLength: 37
                    type: "string"
                  namespace:
                    description: "The namespace of the source, which makes the table\
                      \ a clone. The source can then be in any pool, and its Table\
                      \ must list this namespace in `allowClonesTo`. Not allowed with\
                      \ `backupName` or `importARN`, or in `restoreInPlace`."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                  tableName:
                    description: "The DynamoDB name of a table in the same pool that\
                      \ has point-in-time recovery, or had it when it was deleted."
                    maxLength: 255
                    minLength: 3
                    type: "string"
                  tableRef:
                    description: "A Table resource in the same namespace that has\
                      \ point-in-time recovery."
                    properties:
                      name:
                        description: "The name of the referenced object in the same\
                          \ namespace."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                  time:
                    description: "The point in time to restore to, in RFC 3339 format.\
                      \ Allowed only with `tableRef` or `tableName`. `restoreInPlace`\
                      \ then requires it, and `restoreFrom` defaults to the latest\
                      \ recovery point."
                    format: "date-time"
                    type: "string"
                type: "object"
                x-kubernetes-map-type: "atomic"
                x-kubernetes-validations:
                - message: "restoreFrom must specify exactly one of backupRef, backupName,\
                    \ backupARN, tableRef, tableName and importARN"
                  rule: "[has(self.backupARN), has(self.backupName), has(self.backupRef),\
                    \ has(self.importARN), has(self.tableName), has(self.tableRef)].exists_one(given,\
                    \ given)"
                - message: "restoreFrom.time requires tableRef or tableName. A backup\
                    \ has only one recovery point, so remove time to restore a backup"
                  rule: "!has(self.time) || has(self.tableRef) || has(self.tableName)"
                - message: "restoreFrom.namespace requires tableRef, tableName, backupRef\
                    \ or backupARN"
                  rule: "!has(self.__namespace__) || !has(self.backupName) && !has(self.importARN)"
              restoreInPlace:
                description: "Replaces all items of the existing table with those\
                  \ of a backup or a point in time. The table keeps serving until\
                  \ an atomic switch, which also discards the writes made during the\
                  \ restore. Removing the field before the switch cancels the restore."
                properties:
                  from:
                    description: "The source of the restore. Set exactly one of `backupRef`,\
                      \ `backupName`, `backupARN`, `tableRef` and `tableName`. The\
                      \ last two also require `time`. The source must have this table's\
                      \ key schema."
                    properties:
                      backupARN:
                        description: "The ARN of a backup in the table's pool."
                        maxLength: 1024
                        minLength: 37
                        type: "string"
                      backupName:
                        description: "The name of a backup in the table's pool, as\
                          \ in the DynamoDB API. If several backups have this name,\
                          \ the newest available one is used, preferring those of\
                          \ a table with the same name."
                        maxLength: 255
                        minLength: 3
                        type: "string"
                      backupRef:
                        description: "A Backup resource in the same namespace. The\
                          \ restore waits until the backup is available."
                        properties:
                          name:
                            description: "The name of the referenced object in the\
                              \ same namespace."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      importARN:
                        description: "The ARN of an import. It is set when a client\
                          \ calls ImportTable. Not allowed in `restoreInPlace`."
                        maxLength: 1024
                        minLength: 37
                        type: "string"
                      namespace:
                        description: "The namespace of the source, which makes the\
                          \ table a clone. The source can then be in any pool, and\
                          \ its Table must list this namespace in `allowClonesTo`.\
                          \ Not allowed with `backupName` or `importARN`, or in `restoreInPlace`."
                        maxLength: 63
                        minLength: 1
                        type: "string"
                      tableName:
                        description: "The DynamoDB name of a table in the same pool\
                          \ that has point-in-time recovery, or had it when it was\
                          \ deleted."
                        maxLength: 255
                        minLength: 3
                        type: "string"
                      tableRef:
                        description: "A Table resource in the same namespace that\
                          \ has point-in-time recovery."
                        properties:
                          name:
                            description: "The name of the referenced object in the\
                              \ same namespace."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      time:
                        description: "The point in time to restore to, in RFC 3339\
                          \ format. Allowed only with `tableRef` or `tableName`. `restoreInPlace`\
                          \ then requires it, and `restoreFrom` defaults to the latest\
                          \ recovery point."
                        format: "date-time"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "restoreInPlace.from must specify exactly one of backupRef,\
                        \ backupName, backupARN, tableRef and tableName"
                      rule: "!has(self.importARN) && [has(self.backupARN), has(self.backupName),\
                        \ has(self.backupRef), has(self.tableName), has(self.tableRef)].exists_one(given,\
                        \ given)"
                    - message: "restoreInPlace.from.time is required with tableRef\
                        \ or tableName, and not allowed with a backup"
                      rule: "has(self.time) == (has(self.tableRef) || has(self.tableName))"
                    - message: "restoreInPlace.from cannot name a namespace. Clone\
                        \ to a new table with restoreFrom"
                      rule: "!has(self.__namespace__)"
                  tableID:
                    description: "The table's current `status.tableID`. The restore\
                      \ changes that ID, so the request takes effect only once, and\
                      \ never on a recreated table or in an unrelated cluster."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                required:
                - "from"
                - "tableID"
                type: "object"
                x-kubernetes-map-type: "atomic"
              sseSpecification:
                description: "Accepted for compatibility with ACK, but does not change\
                  \ how the table is stored. Encryption at rest is configured for\
                  \ all tables of a pool, in `spec.encryption` of the StoragePool."
                properties:
                  enabled:
                    description: "Requires encryption at rest, which `spec.encryption`\
                      \ of the StoragePool enables. In a pool without it, a new table\
                      \ is not created, and an existing one is `Stalled`."
                    type: "boolean"
                  kmsMasterKeyID:
                    description: "Accepted for compatibility with ACK, but has no\
                      \ effect. All tables use the pool's key."
                    type: "string"
                  kmsMasterKeyRef:
                    description: "Accepted for compatibility with ACK, but has no\
                      \ effect. All tables use the pool's key."
                    properties:
                      from:
                        description: "The referenced resource. Not used."
                        properties:
                          name:
                            description: "The name of the referenced resource. Not\
                              \ used."
                            type: "string"
                          namespace:
                            description: "The namespace of the referenced resource.\
                              \ Not used."
                            type: "string"
                        type: "object"
                    type: "object"
                  sseType:
                    description: "Accepted for compatibility with ACK, but has no\
                      \ effect."
                    enum:
                    - "AES256"
                    - "KMS"
                    type: "string"
                type: "object"
              streamSinks:
                description: "Up to 10 destinations to which the pool delivers item\
                  \ changes (change data capture): HTTP endpoints, Lambda handlers\
                  \ or Kafka topics. By default, a new sink starts with the next change,\
                  \ and needs no stream. If the field is omitted, the table keeps\
                  \ its current sinks. An empty list removes them."
                items:
                  properties:
                    batchSize:
                      description: "The maximum number of events per request, from\
                        \ 1 to 1000, or to 10000 with `function` or the format `Lambda`.\
                        \ With 1, each CloudEvent is sent on its own instead of in\
                        \ a batch. Defaults to 100."
                      format: "int32"
                      maximum: 10000.0
                      minimum: 1.0
                      type: "integer"
                    bisectBatchOnFunctionError:
                      description: "If true, a batch for which the handler fails is\
                        \ split in two before the retry. Requires `function` or the\
                        \ format `Lambda`. Defaults to false."
                      type: "boolean"
                    credentialsSecretName:
                      description: "A Secret with the credentials for the destination.\
                        \ It must be in the same namespace and have the label `tepui.dev/external-credentials:\
                        \ \"true\"`. The keys for `url` are `token`, `ca.crt` and\
                        \ `header.<Name>`. The keys for `kafka` are `security.protocol`,\
                        \ `sasl.mechanism`, `username`, `password`, `ca.crt`, `tls.crt`\
                        \ and `tls.key`. Not allowed with `function`."
                      maxLength: 253
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: "string"
                      x-kubernetes-validations:
                      - message: "the name of a Secret with credentials must not end\
                          \ with -runtime, which is reserved for the Secrets of functions"
                        rule: "!self.endsWith('-runtime')"
                    deadLetterCredentialsSecretName:
                      description: "A Secret with the credentials for `deadLetterUrl`,\
                        \ which never receives those of `credentialsSecretName`. It\
                        \ has the same label and keys as a Secret for `url`."
                      maxLength: 253
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: "string"
                      x-kubernetes-validations:
                      - message: "the name of a Secret with credentials must not end\
                          \ with -runtime, which is reserved for the Secrets of functions"
                        rule: "!self.endsWith('-runtime')"
                    deadLetterUrl:
                      description: "The HTTP or HTTPS URL that receives events that\
                        \ the receiver rejects, or that exceed the retry or age limit.\
                        \ Without it, the sink stalls on a rejected event."
                      maxLength: 2048
                      type: "string"
                    eventNames:
                      description: "The kinds of change to deliver: `INSERT`, `MODIFY`\
                        \ and `REMOVE`. Defaults to all three."
                      items:
                        enum:
                        - "INSERT"
                        - "MODIFY"
                        - "REMOVE"
                        type: "string"
                      maxItems: 3
                      minItems: 1
                      type: "array"
                      x-kubernetes-list-type: "set"
                    filterCriteria:
                      description: "Delivers only the changes that match a filter.\
                        \ Defaults to no filter."
                      properties:
                        filters:
                          description: "Up to 5 filters. The sink delivers a change\
                            \ that matches at least one of them."
                          items:
                            properties:
                              pattern:
                                description: "A JSON pattern in Lambda's filter syntax,\
                                  \ such as `{\"eventName\":[\"INSERT\"]}`. It is\
                                  \ matched against the record in the Lambda format."
                                maxLength: 4096
                                minLength: 2
                                type: "string"
                            required:
                            - "pattern"
                            type: "object"
                          maxItems: 5
                          minItems: 1
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                      required:
                      - "filters"
                      type: "object"
                    format:
                      description: "The format of the requests to `url`: `CloudEvents`,\
                        \ or `Lambda` for the `Records` event of a Lambda function.\
                        \ Defaults to `CloudEvents`."
                      enum:
                      - "CloudEvents"
                      - "Lambda"
                      type: "string"
                    function:
                      description: "Delivers to Lambda handlers that pull events through\
                        \ the Lambda Runtime API. The operator creates the Secret\
                        \ `<resource name>-<sink name>-runtime`, from which the handler's\
                        \ container takes `AWS_LAMBDA_RUNTIME_API` and other variables\
                        \ with `envFrom`."
                      properties:
                        name:
                          description: "The function name that the handler sees in\
                            \ its invocation context. Defaults to the name of the\
                            \ sink."
                          maxLength: 64
                          minLength: 1
                          pattern: "^[a-zA-Z0-9_-]+$"
                          type: "string"
                      type: "object"
                    functionResponseTypes:
                      description: "With `ReportBatchItemFailures`, the handler can\
                        \ return `batchItemFailures`, and delivery resumes at the\
                        \ first failed record. Requires `function` or the format `Lambda`."
                      items:
                        enum:
                        - "ReportBatchItemFailures"
                        type: "string"
                      maxItems: 1
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                    initialSnapshot:
                      description: "If true, the sink delivers all existing items\
                        \ and then the changes, without a gap. It is read only when\
                        \ the sink is created. Defaults to false."
                      type: "boolean"
                    kafka:
                      description: "Delivers to a Kafka topic."
                      properties:
                        bootstrapServers:
                          description: "The addresses of up to 16 brokers, each as\
                            \ `host:port`."
                          items:
                            maxLength: 260
                            type: "string"
                            x-kubernetes-validations:
                            - message: "each of bootstrapServers must be one host:port,\
                                \ without a scheme"
                              rule: "self.matches('^([a-zA-Z0-9._-]+|\\\\[[0-9a-fA-F:.]+\\\
                                \\]):[1-9][0-9]{0,4}$')"
                          maxItems: 16
                          minItems: 1
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                        compression:
                          description: "The compression of record batches: `none`,\
                            \ `gzip` or `lz4`. Defaults to `none`."
                          enum:
                          - "none"
                          - "gzip"
                          - "lz4"
                          type: "string"
                        deadLetterTopic:
                          description: "The topic that receives a notice for each\
                            \ change that the broker rejects, or that exceeds the\
                            \ retry or age limit."
                          maxLength: 249
                          minLength: 1
                          pattern: "^[a-zA-Z0-9._-]+$"
                          type: "string"
                        format:
                          description: "The format of the records: `DynamoDB` for\
                            \ DynamoDB's stream record, or `Debezium` for Debezium's\
                            \ envelope with plain JSON values. Defaults to `DynamoDB`."
                          enum:
                          - "DynamoDB"
                          - "Debezium"
                          type: "string"
                        topic:
                          description: "The topic that receives the changes. The key\
                            \ of each record is the item's primary key."
                          maxLength: 249
                          minLength: 1
                          pattern: "^[a-zA-Z0-9._-]+$"
                          type: "string"
                      required:
                      - "bootstrapServers"
                      - "topic"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".deadLetterTopic"
                        message: "deadLetterTopic must differ from topic"
                        rule: "!has(self.deadLetterTopic) || self.deadLetterTopic\
                          \ != self.topic"
                    localWritesOnly:
                      description: "If true, a sink of a global table receives only\
                        \ the changes that were written in this region. With the same\
                        \ sink in every region, the receiver then gets each write\
                        \ from one region only. Defaults to false."
                      type: "boolean"
                    maximumBatchingWindowInSeconds:
                      description: "The maximum time to wait for a full batch, from\
                        \ 0 to 300 seconds. Defaults to 0."
                      format: "int32"
                      maximum: 300.0
                      minimum: 0.0
                      type: "integer"
                    maximumRecordAgeInSeconds:
                      description: "The maximum age of an undelivered change: 60 to\
                        \ 604800 seconds, or -1 for no limit. An older change goes\
                        \ to the dead-letter destination, or is dropped if there is\
                        \ none. Defaults to -1."
                      format: "int32"
                      maximum: 604800.0
                      minimum: -1.0
                      type: "integer"
                    maximumRetryAttempts:
                      description: "The maximum number of retries of a failed request\
                        \ before its events go to the dead-letter destination: 0 to\
                        \ 10000, or -1 for no limit. A limit requires `deadLetterUrl`\
                        \ or `kafka.deadLetterTopic`. Defaults to -1."
                      format: "int32"
                      maximum: 10000.0
                      minimum: -1.0
                      type: "integer"
                    name:
                      description: "The name of the sink, a DNS label. A renamed sink\
                        \ continues from its position, if its destination and its\
                        \ starting position are unchanged."
                      maxLength: 63
                      type: "string"
                      x-kubernetes-validations:
                      - message: "the name of a stream sink must consist of lower-case\
                          \ letters, digits and hyphens, and must start and end with\
                          \ a letter or a digit"
                        rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                    parallelizationFactor:
                      description: "The number of concurrent batches per replication\
                        \ group, from 1 to 10. The changes of an item stay in order.\
                        \ Defaults to 1."
                      format: "int32"
                      maximum: 10.0
                      minimum: 1.0
                      type: "integer"
                    startingPosition:
                      description: "The first change that the sink delivers: `LATEST`\
                        \ for the next one, or `TRIM_HORIZON` for the oldest one in\
                        \ the table's stream, if it has one. It is read only when\
                        \ the sink is created. Defaults to `LATEST`."
                      enum:
                      - "LATEST"
                      - "TRIM_HORIZON"
                      type: "string"
                    streamViewType:
                      description: "The item data in each event: `KEYS_ONLY`, `NEW_IMAGE`,\
                        \ `OLD_IMAGE` or `NEW_AND_OLD_IMAGES`. Defaults to `NEW_AND_OLD_IMAGES`."
                      enum:
                      - "KEYS_ONLY"
                      - "NEW_AND_OLD_IMAGES"
                      - "NEW_IMAGE"
                      - "OLD_IMAGE"
                      type: "string"
                    timeoutSeconds:
                      description: "The timeout of each request, from 1 to 300 seconds,\
                        \ or to 900 with `function` or the format `Lambda`. Defaults\
                        \ to 10."
                      format: "int32"
                      maximum: 900.0
                      minimum: 1.0
                      type: "integer"
                    url:
                      description: "The HTTP or HTTPS URL to which the pool posts\
                        \ the events. A 2xx response acknowledges them. Delivery is\
                        \ at least once, and a redelivered event has the same `id`.\
                        \ Set exactly one of `url`, `function` and `kafka`."
                      maxLength: 2048
                      type: "string"
                  required:
                  - "name"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "a stream sink must specify exactly one of url, function\
                      \ and kafka"
                    rule: "[has(self.url), has(self.__function__), has(self.kafka)].exists_one(given,\
                      \ given)"
                  - fieldPath: ".url"
                    message: "url must be an http or https URL with a host, and without\
                      \ credentials or a fragment"
                    rule: "!has(self.url) || self.url.matches('^https?://[^/?#@\\\\\
                      s]+([/?][^#\\\\s]*)?$')"
                  - fieldPath: ".format"
                    message: "format requires url. For a Kafka sink, set kafka.format\
                      \ instead"
                    rule: "!has(self.format) || has(self.url)"
                  - fieldPath: ".credentialsSecretName"
                    message: "credentialsSecretName is not allowed with function,\
                      \ because the operator generates the Secret of a function"
                    rule: "!has(self.__function__) || !has(self.credentialsSecretName)"
                  - fieldPath: ".deadLetterUrl"
                    message: "deadLetterUrl must be an http or https URL with a host,\
                      \ and without credentials or a fragment"
                    rule: "!has(self.deadLetterUrl) || self.deadLetterUrl.matches('^https?://[^/?#@\\\
                      \\s]+([/?][^#\\\\s]*)?$')"
                  - fieldPath: ".deadLetterUrl"
                    message: "a stream sink must specify at most one of deadLetterUrl\
                      \ and kafka.deadLetterTopic"
                    rule: "!has(self.deadLetterUrl) || !(has(self.kafka) && has(self.kafka.deadLetterTopic))"
                  - fieldPath: ".deadLetterCredentialsSecretName"
                    message: "deadLetterCredentialsSecretName requires deadLetterUrl"
                    rule: "!has(self.deadLetterCredentialsSecretName) || has(self.deadLetterUrl)"
                  - fieldPath: ".maximumRetryAttempts"
                    message: "maximumRetryAttempts requires deadLetterUrl or kafka.deadLetterTopic,\
                      \ because failed events are never dropped. Set one of them,\
                      \ or remove the retry limit"
                    rule: "!has(self.maximumRetryAttempts) || self.maximumRetryAttempts\
                      \ == -1 || has(self.deadLetterUrl) || has(self.kafka) && has(self.kafka.deadLetterTopic)"
                  - fieldPath: ".maximumRecordAgeInSeconds"
                    message: "maximumRecordAgeInSeconds must be from 60 to 604800,\
                      \ or -1 for no limit"
                    rule: "!has(self.maximumRecordAgeInSeconds) || self.maximumRecordAgeInSeconds\
                      \ == -1 || self.maximumRecordAgeInSeconds >= 60"
                  - fieldPath: ".functionResponseTypes"
                    message: "functionResponseTypes requires function, or url with\
                      \ the format Lambda"
                    rule: "!has(self.functionResponseTypes) || size(self.functionResponseTypes)\
                      \ == 0 || has(self.__function__) || has(self.format) && self.format\
                      \ == 'Lambda'"
                  - fieldPath: ".bisectBatchOnFunctionError"
                    message: "bisectBatchOnFunctionError requires function, or url\
                      \ with the format Lambda"
                    rule: "!has(self.bisectBatchOnFunctionError) || !self.bisectBatchOnFunctionError\
                      \ || has(self.__function__) || has(self.format) && self.format\
                      \ == 'Lambda'"
                  - fieldPath: ".batchSize"
                    message: "batchSize above 1000 requires function, or url with\
                      \ the format Lambda"
                    rule: "!has(self.batchSize) || self.batchSize <= 1000 || has(self.__function__)\
                      \ || has(self.format) && self.format == 'Lambda'"
                  - fieldPath: ".timeoutSeconds"
                    message: "timeoutSeconds above 300 requires function, or url with\
                      \ the format Lambda"
                    rule: "!has(self.timeoutSeconds) || self.timeoutSeconds <= 300\
                      \ || has(self.__function__) || has(self.format) && self.format\
                      \ == 'Lambda'"
                  - fieldPath: ".initialSnapshot"
                    message: "initialSnapshot cannot be combined with the startingPosition\
                      \ TRIM_HORIZON, because the snapshot already reflects all earlier\
                      \ changes"
                    rule: "!has(self.initialSnapshot) || !self.initialSnapshot ||\
                      \ !has(self.startingPosition) || self.startingPosition == 'LATEST'"
                  - fieldPath: ".initialSnapshot"
                    message: "initialSnapshot requires INSERT in eventNames, because\
                      \ existing items are sent as INSERT events"
                    rule: "!has(self.initialSnapshot) || !self.initialSnapshot ||\
                      \ !has(self.eventNames) || self.eventNames.exists(e, e == 'INSERT')"
                maxItems: 10
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              streamSpecification:
                description: "Configures the table's stream, which clients read through\
                  \ the DynamoDB Streams API. Disabled by default."
                properties:
                  resourcePolicy:
                    description: "The resource-based policy of the stream, as an IAM\
                      \ policy document in JSON. The table's policy does not cover\
                      \ its stream. Removing the field deletes the policy."
                    maxLength: 20480
                    type: "string"
                  streamEnabled:
                    description: "Controls whether the table has a stream."
                    type: "boolean"
                  streamViewType:
                    description: "The item data in each stream record: `KEYS_ONLY`,\
                      \ `NEW_IMAGE`, `OLD_IMAGE` or `NEW_AND_OLD_IMAGES`. Required\
                      \ if the stream is enabled. To change it, disable the stream\
                      \ first."
                    enum:
                    - "KEYS_ONLY"
                    - "NEW_AND_OLD_IMAGES"
                    - "NEW_IMAGE"
                    - "OLD_IMAGE"
                    type: "string"
                required:
                - "streamEnabled"
                type: "object"
                x-kubernetes-validations:
                - message: "One or more parameter values were invalid: Table is being\
                    \ created with a stream enabled, UpdateViewType is required"
                  rule: "!self.streamEnabled || has(self.streamViewType)"
              tableClass:
                description: "The table class: `STANDARD` or `STANDARD_INFREQUENT_ACCESS`.\
                  \ It is stored and reported through the DynamoDB API, but has no\
                  \ effect on storage or performance."
                enum:
                - "STANDARD"
                - "STANDARD_INFREQUENT_ACCESS"
                type: "string"
              tableName:
                description: "The name of the table in the DynamoDB API: 3 to 255\
                  \ letters, digits, underscores, hyphens and dots. Immutable."
                maxLength: 255
                type: "string"
                x-kubernetes-validations:
                - message: "Invalid table/index name.  Table/index names must be between\
                    \ 3 and 255 characters long, and may contain only the characters\
                    \ a-z, A-Z, 0-9, '_', '-', and '.'"
                  rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                - message: "tableName is immutable: a table cannot be renamed. Create\
                    \ a new table instead"
                  rule: "self == oldSelf"
              tableReplicas:
                description: "The regions to which the table is replicated as a global\
                  \ table. It requires `spec.peers` in the StoragePool. The pool's\
                  \ own region is ignored, so you can apply the same manifest in all\
                  \ regions. A region that you remove keeps its items and receives\
                  \ no more changes. If the field is omitted, the table keeps its\
                  \ current regions."
                items:
                  properties:
                    globalSecondaryIndexes:
                      description: "Accepted for compatibility with ACK, but has no\
                        \ effect."
                      items:
                        properties:
                          indexName:
                            description: "The name of the index."
                            type: "string"
                          provisionedThroughputOverride:
                            description: "Accepted for compatibility with ACK, but\
                              \ has no effect."
                            properties:
                              readCapacityUnits:
                                description: "The read capacity units of the replica.\
                                  \ Not used."
                                format: "int64"
                                type: "integer"
                            type: "object"
                        required:
                        - "indexName"
                        type: "object"
                      type: "array"
                      x-kubernetes-list-map-keys:
                      - "indexName"
                      x-kubernetes-list-type: "map"
                    kmsMasterKeyID:
                      description: "Accepted for compatibility with ACK, but has no\
                        \ effect. Each region uses the key of its own pool."
                      type: "string"
                    provisionedThroughputOverride:
                      description: "Accepted for compatibility with ACK, but has no\
                        \ effect."
                      properties:
                        readCapacityUnits:
                          description: "The read capacity units of the replica. Not\
                            \ used."
                          format: "int64"
                          type: "integer"
                      type: "object"
                    regionName:
                      description: "The name of a region, as in `spec.peers` of the\
                        \ StoragePool."
                      type: "string"
                    tableClassOverride:
                      description: "Accepted for compatibility with ACK, but has no\
                        \ effect."
                      enum:
                      - "STANDARD"
                      - "STANDARD_INFREQUENT_ACCESS"
                      type: "string"
                  required:
                  - "regionName"
                  type: "object"
                maxItems: 50
                type: "array"
                x-kubernetes-list-map-keys:
                - "regionName"
                x-kubernetes-list-type: "map"
              tags:
                description: "Up to 50 tags. If the field is omitted, the table keeps\
                  \ its current tags. An empty list removes them."
                items:
                  properties:
                    key:
                      description: "The key of the tag, 1 to 128 characters. It must\
                        \ be unique and must not start with `aws:`."
                      maxLength: 128
                      minLength: 1
                      type: "string"
                    value:
                      description: "The value of the tag, up to 256 characters."
                      maxLength: 256
                      type: "string"
                  required:
                  - "key"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "Tag Key cannot be prefixed with aws:"
                    rule: "!self.key.matches('^[aA][wW][sS]:')"
                maxItems: 50
                type: "array"
                x-kubernetes-list-map-keys:
                - "key"
                x-kubernetes-list-type: "map"
              timeToLive:
                description: "Configures time to live (TTL), which deletes expired\
                  \ items automatically. Disabled by default."
                properties:
                  attributeName:
                    description: "The name of the number attribute that holds an item's\
                      \ expiry time, in seconds since the Unix epoch."
                    maxLength: 255
                    minLength: 1
                    type: "string"
                  enabled:
                    description: "Controls whether expired items are deleted."
                    type: "boolean"
                required:
                - "attributeName"
                - "enabled"
                type: "object"
              vectorIndexes:
                description: "Up to 5 indexes for nearest-neighbour vector search.\
                  \ They require the billing mode `PAY_PER_REQUEST`. You can add and\
                  \ remove them while the table is in use. If the field is omitted,\
                  \ the table keeps its current indexes. An empty list deletes them."
                items:
                  properties:
                    dimensions:
                      description: "The number of dimensions of each vector, from\
                        \ 1 to 4096. All indexes on the same attribute must use the\
                        \ same number. Immutable."
                      format: "int64"
                      type: "integer"
                      x-kubernetes-validations:
                      - message: "One or more parameter values were invalid: Number\
                          \ of dimensions must be between 1 and 4096 inclusive."
                        rule: "self >= 1 && self <= 4096"
                      - message: "dimensions of a vector index is immutable. To change\
                          \ it, remove the index from vectorIndexes, apply the manifest,\
                          \ and add the index again"
                        rule: "self == oldSelf"
                    distanceFunction:
                      description: "The distance function: `COSINE`, `EUCLIDEAN` or\
                        \ `DOT_PRODUCT`. Immutable."
                      enum:
                      - "COSINE"
                      - "DOT_PRODUCT"
                      - "EUCLIDEAN"
                      type: "string"
                      x-kubernetes-validations:
                      - message: "distanceFunction of a vector index is immutable.\
                          \ To change it, remove the index from vectorIndexes, apply\
                          \ the manifest, and add the index again"
                        rule: "self == oldSelf"
                    indexName:
                      description: "The name of the index: 3 to 255 letters, digits,\
                        \ underscores, hyphens and dots. It must be unique among all\
                        \ indexes of the table."
                      maxLength: 255
                      type: "string"
                      x-kubernetes-validations:
                      - message: "Invalid table/index name.  Table/index names must\
                          \ be between 3 and 255 characters long, and may contain\
                          \ only the characters a-z, A-Z, 0-9, '_', '-', and '.'"
                        rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                    projection:
                      description: "The attributes that are copied into the index\
                        \ in addition to the keys and the search schema. Required.\
                        \ Immutable."
                      properties:
                        nonKeyAttributes:
                          description: "Up to 20 non-key attributes to copy into the\
                            \ index. Required with `INCLUDE`, and not allowed with\
                            \ other projection types."
                          items:
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          maxItems: 20
                          type: "array"
                          x-kubernetes-list-type: "set"
                        projectionType:
                          description: "Selects the attributes in the index: `ALL`,\
                            \ `KEYS_ONLY`, or `INCLUDE` for the keys and `nonKeyAttributes`."
                          enum:
                          - "ALL"
                          - "INCLUDE"
                          - "KEYS_ONLY"
                          type: "string"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "projection of a vector index is immutable. To change\
                          \ it, remove the index from vectorIndexes, apply the manifest,\
                          \ and add the index again"
                        rule: "(has(self.projectionType) ? self.projectionType : '')\
                          \ == (has(oldSelf.projectionType) ? oldSelf.projectionType\
                          \ : '') && (has(self.nonKeyAttributes) ? self.nonKeyAttributes\
                          \ : []) == (has(oldSelf.nonKeyAttributes) ? oldSelf.nonKeyAttributes\
                          \ : [])"
                      - message: "One or more parameter values were invalid: ProjectionType\
                          \ is not INCLUDE, but NonKeyAttributes is specified"
                        messageExpression: "'One or more parameter values were invalid:\
                          \ ProjectionType is ' + (self.projectionType == 'ALL' ?\
                          \ 'ALL' : 'KEYS_ONLY') + ', but NonKeyAttributes is specified'"
                        rule: "!has(self.projectionType) || self.projectionType ==\
                          \ 'INCLUDE' || !has(self.nonKeyAttributes) || size(self.nonKeyAttributes)\
                          \ == 0"
                      - message: "One or more parameter values were invalid: ProjectionType\
                          \ is INCLUDE, but NonKeyAttributes is not specified"
                        rule: "!has(self.projectionType) || self.projectionType !=\
                          \ 'INCLUDE' || (has(self.nonKeyAttributes) && size(self.nonKeyAttributes)\
                          \ > 0)"
                    searchSchema:
                      description: "The attributes that search conditions can use:\
                        \ at most one `HASH` attribute and 18 `INLINE_FILTER` attributes.\
                        \ Immutable."
                      items:
                        properties:
                          attributeName:
                            description: "The name of an attribute in `attributeDefinitions`."
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          searchSchemaElementType:
                            description: "The role of the attribute. `HASH` partitions\
                              \ the index, and each search must specify one value.\
                              \ `INLINE_FILTER` lets searches filter on the attribute."
                            enum:
                            - "HASH"
                            - "INLINE_FILTER"
                            type: "string"
                        required:
                        - "attributeName"
                        - "searchSchemaElementType"
                        type: "object"
                      maxItems: 19
                      type: "array"
                      x-kubernetes-list-map-keys:
                      - "attributeName"
                      x-kubernetes-list-type: "map"
                      x-kubernetes-validations:
                      - message: "One or more parameter values were invalid: Value\
                          \ at 'SearchSchema' failed to satisfy constraint: Member\
                          \ must have HASH count less than or equal to 1"
                        rule: "size(self.filter(e, e.searchSchemaElementType == 'HASH'))\
                          \ <= 1"
                      - message: "One or more parameter values were invalid: Value\
                          \ at 'SearchSchema' failed to satisfy constraint: Member\
                          \ must have INLINE_FILTER count less than or equal to 18"
                        rule: "size(self.filter(e, e.searchSchemaElementType == 'INLINE_FILTER'))\
                          \ <= 18"
                    vectorAttribute:
                      description: "The attribute that holds an item's vector. Immutable."
                      properties:
                        attributeName:
                          description: "The name of the attribute, whose value is\
                            \ a list of numbers. It must not be in `attributeDefinitions`."
                          maxLength: 255
                          minLength: 1
                          type: "string"
                      required:
                      - "attributeName"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "vectorAttribute of a vector index is immutable.\
                          \ To change it, remove the index from vectorIndexes, apply\
                          \ the manifest, and add the index again"
                        rule: "self == oldSelf"
                  required:
                  - "dimensions"
                  - "distanceFunction"
                  - "indexName"
                  - "vectorAttribute"
                  type: "object"
                  x-kubernetes-validations:
                  - fieldPath: ".searchSchema"
                    message: "searchSchema of a vector index is immutable. To change\
                      \ it, remove the index from vectorIndexes, apply the manifest,\
                      \ and add the index again"
                    rule: "(has(self.searchSchema) ? self.searchSchema : []) == (has(oldSelf.searchSchema)\
                      \ ? oldSelf.searchSchema : [])"
                  - message: "One or more parameter values were invalid: Unknown ProjectionType:\
                      \ null"
                    messageExpression: "'One or more parameter values were invalid:\
                      \ Unknown ProjectionType: null for index: ' + self.indexName"
                    rule: "has(self.projection) && has(self.projection.projectionType)"
                maxItems: 5
                type: "array"
                x-kubernetes-list-map-keys:
                - "indexName"
                x-kubernetes-list-type: "map"
              warmThroughput:
                description: "The warm throughput of the table. It is stored and reported\
                  \ through the DynamoDB API, but reserves no capacity and does not\
                  \ affect throttling."
                properties:
                  readUnitsPerSecond:
                    description: "The read units per second to report as warm throughput."
                    format: "int64"
                    minimum: 1.0
                    type: "integer"
                  writeUnitsPerSecond:
                    description: "The write units per second to report as warm throughput."
                    format: "int64"
                    minimum: 1.0
                    type: "integer"
                type: "object"
            required:
            - "attributeDefinitions"
            - "keySchema"
            - "tableName"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".globalSecondaryIndexes"
              message: "One or more parameter values were invalid: Duplicate index\
                \ name"
              rule: "!has(self.localSecondaryIndexes) || !has(self.globalSecondaryIndexes)\
                \ || self.localSecondaryIndexes.all(l, !self.globalSecondaryIndexes.exists(g,\
                \ g.indexName == l.indexName))"
            - fieldPath: ".attributeDefinitions"
              message: "One or more parameter values were invalid: Some index key\
                \ attributes are not defined in AttributeDefinitions."
              messageExpression: "'One or more parameter values were invalid: Some\
                \ index key attributes are not defined in AttributeDefinitions. Keys:\
                \ [' + (size(self.keySchema) > 0 ? self.keySchema[0].attributeName\
                \ : '') + (size(self.keySchema) > 1 ? ', ' + self.keySchema[1].attributeName\
                \ : '') + '], AttributeDefinitions: [' + (size(self.attributeDefinitions)\
                \ > 0 ? self.attributeDefinitions[0].attributeName : '') + (size(self.attributeDefinitions)\
                \ > 1 ? ', ' + self.attributeDefinitions[1].attributeName : '') +\
                \ (size(self.attributeDefinitions) > 2 ? ', ' + self.attributeDefinitions[2].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 3 ? ', ' + self.attributeDefinitions[3].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 4 ? ', ' + self.attributeDefinitions[4].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 5 ? ', ' + self.attributeDefinitions[5].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 6 ? ', ' + self.attributeDefinitions[6].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 7 ? ', ' + self.attributeDefinitions[7].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 8 ? ', ...' : '') + ']'"
              rule: "!self.keySchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName))"
            - fieldPath: ".localSecondaryIndexes"
              message: "One or more parameter values were invalid: Some index key\
                \ attributes are not defined in AttributeDefinitions."
              messageExpression: "'One or more parameter values were invalid: Some\
                \ index key attributes are not defined in AttributeDefinitions.' +\
                \ (size(self.localSecondaryIndexes) > 0 && self.localSecondaryIndexes[0].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.localSecondaryIndexes[0].indexName + ', Keys:\
                \ [' + (size(self.localSecondaryIndexes[0].keySchema) > 0 ? self.localSecondaryIndexes[0].keySchema[0].attributeName\
                \ : '') + (size(self.localSecondaryIndexes[0].keySchema) > 1 ? ',\
                \ ' + self.localSecondaryIndexes[0].keySchema[1].attributeName : '')\
                \ + '],' : '') + (size(self.localSecondaryIndexes) > 1 && self.localSecondaryIndexes[1].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.localSecondaryIndexes[1].indexName + ', Keys:\
                \ [' + (size(self.localSecondaryIndexes[1].keySchema) > 0 ? self.localSecondaryIndexes[1].keySchema[0].attributeName\
                \ : '') + (size(self.localSecondaryIndexes[1].keySchema) > 1 ? ',\
                \ ' + self.localSecondaryIndexes[1].keySchema[1].attributeName : '')\
                \ + '],' : '') + (size(self.localSecondaryIndexes) > 2 && self.localSecondaryIndexes[2].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.localSecondaryIndexes[2].indexName + ', Keys:\
                \ [' + (size(self.localSecondaryIndexes[2].keySchema) > 0 ? self.localSecondaryIndexes[2].keySchema[0].attributeName\
                \ : '') + (size(self.localSecondaryIndexes[2].keySchema) > 1 ? ',\
                \ ' + self.localSecondaryIndexes[2].keySchema[1].attributeName : '')\
                \ + '],' : '') + (size(self.localSecondaryIndexes) > 3 && self.localSecondaryIndexes[3].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.localSecondaryIndexes[3].indexName + ', Keys:\
                \ [' + (size(self.localSecondaryIndexes[3].keySchema) > 0 ? self.localSecondaryIndexes[3].keySchema[0].attributeName\
                \ : '') + (size(self.localSecondaryIndexes[3].keySchema) > 1 ? ',\
                \ ' + self.localSecondaryIndexes[3].keySchema[1].attributeName : '')\
                \ + '],' : '') + (size(self.localSecondaryIndexes) > 4 && self.localSecondaryIndexes[4].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.localSecondaryIndexes[4].indexName + ', Keys:\
                \ [' + (size(self.localSecondaryIndexes[4].keySchema) > 0 ? self.localSecondaryIndexes[4].keySchema[0].attributeName\
                \ : '') + (size(self.localSecondaryIndexes[4].keySchema) > 1 ? ',\
                \ ' + self.localSecondaryIndexes[4].keySchema[1].attributeName : '')\
                \ + '],' : '') + ' AttributeDefinitions: [' + (size(self.attributeDefinitions)\
                \ > 0 ? self.attributeDefinitions[0].attributeName : '') + (size(self.attributeDefinitions)\
                \ > 1 ? ', ' + self.attributeDefinitions[1].attributeName : '') +\
                \ (size(self.attributeDefinitions) > 2 ? ', ' + self.attributeDefinitions[2].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 3 ? ', ' + self.attributeDefinitions[3].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 4 ? ', ' + self.attributeDefinitions[4].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 5 ? ', ' + self.attributeDefinitions[5].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 6 ? ', ' + self.attributeDefinitions[6].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 7 ? ', ' + self.attributeDefinitions[7].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 8 ? ', ...' : '') + ']'"
              rule: "!has(self.localSecondaryIndexes) || !self.localSecondaryIndexes.exists(i,\
                \ i.keySchema.exists(k, !self.attributeDefinitions.exists(a, a.attributeName\
                \ == k.attributeName)))"
            - fieldPath: ".globalSecondaryIndexes"
              message: "One or more parameter values were invalid: Some index key\
                \ attributes are not defined in AttributeDefinitions."
              messageExpression: "'One or more parameter values were invalid: Some\
                \ index key attributes are not defined in AttributeDefinitions.' +\
                \ (size(self.globalSecondaryIndexes) > 0 && self.globalSecondaryIndexes[0].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[0].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[0].keySchema) > 0 ? self.globalSecondaryIndexes[0].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[0].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[0].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[0].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[0].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[0].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[0].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[0].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[0].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[0].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[0].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[0].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[0].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[0].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[0].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 1 && self.globalSecondaryIndexes[1].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[1].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[1].keySchema) > 0 ? self.globalSecondaryIndexes[1].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[1].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[1].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[1].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[1].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[1].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[1].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[1].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[1].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[1].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[1].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[1].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[1].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[1].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[1].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 2 && self.globalSecondaryIndexes[2].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[2].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[2].keySchema) > 0 ? self.globalSecondaryIndexes[2].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[2].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[2].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[2].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[2].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[2].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[2].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[2].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[2].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[2].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[2].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[2].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[2].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[2].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[2].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 3 && self.globalSecondaryIndexes[3].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[3].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[3].keySchema) > 0 ? self.globalSecondaryIndexes[3].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[3].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[3].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[3].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[3].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[3].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[3].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[3].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[3].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[3].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[3].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[3].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[3].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[3].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[3].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 4 && self.globalSecondaryIndexes[4].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[4].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[4].keySchema) > 0 ? self.globalSecondaryIndexes[4].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[4].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[4].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[4].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[4].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[4].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[4].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[4].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[4].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[4].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[4].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[4].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[4].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[4].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[4].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 5 && self.globalSecondaryIndexes[5].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[5].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[5].keySchema) > 0 ? self.globalSecondaryIndexes[5].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[5].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[5].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[5].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[5].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[5].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[5].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[5].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[5].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[5].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[5].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[5].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[5].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[5].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[5].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 6 && self.globalSecondaryIndexes[6].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[6].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[6].keySchema) > 0 ? self.globalSecondaryIndexes[6].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[6].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[6].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[6].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[6].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[6].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[6].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[6].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[6].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[6].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[6].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[6].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[6].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[6].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[6].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 7 && self.globalSecondaryIndexes[7].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[7].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[7].keySchema) > 0 ? self.globalSecondaryIndexes[7].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[7].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[7].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[7].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[7].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[7].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[7].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[7].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[7].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[7].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[7].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[7].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[7].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[7].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[7].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 8 && self.globalSecondaryIndexes[8].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[8].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[8].keySchema) > 0 ? self.globalSecondaryIndexes[8].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[8].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[8].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[8].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[8].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[8].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[8].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[8].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[8].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[8].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[8].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[8].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[8].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[8].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[8].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 9 && self.globalSecondaryIndexes[9].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[9].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[9].keySchema) > 0 ? self.globalSecondaryIndexes[9].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[9].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[9].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[9].keySchema) > 2 ? ', '\
                \ + self.globalSecondaryIndexes[9].keySchema[2].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[9].keySchema) > 3 ? ', ' + self.globalSecondaryIndexes[9].keySchema[3].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[9].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[9].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[9].keySchema) > 5 ? ', '\
                \ + self.globalSecondaryIndexes[9].keySchema[5].attributeName : '')\
                \ + (size(self.globalSecondaryIndexes[9].keySchema) > 6 ? ', ' + self.globalSecondaryIndexes[9].keySchema[6].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[9].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[9].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 10 && self.globalSecondaryIndexes[10].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[10].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[10].keySchema) > 0 ? self.globalSecondaryIndexes[10].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[10].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[10].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[10].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[10].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[10].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[10].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[10].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[10].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 11 && self.globalSecondaryIndexes[11].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[11].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[11].keySchema) > 0 ? self.globalSecondaryIndexes[11].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[11].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[11].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[11].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[11].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[11].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[11].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[11].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[11].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 12 && self.globalSecondaryIndexes[12].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[12].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[12].keySchema) > 0 ? self.globalSecondaryIndexes[12].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[12].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[12].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[12].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[12].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[12].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[12].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[12].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[12].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 13 && self.globalSecondaryIndexes[13].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[13].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[13].keySchema) > 0 ? self.globalSecondaryIndexes[13].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[13].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[13].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[13].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[13].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[13].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[13].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[13].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[13].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 14 && self.globalSecondaryIndexes[14].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[14].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[14].keySchema) > 0 ? self.globalSecondaryIndexes[14].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[14].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[14].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[14].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[14].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[14].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[14].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[14].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[14].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 15 && self.globalSecondaryIndexes[15].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[15].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[15].keySchema) > 0 ? self.globalSecondaryIndexes[15].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[15].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[15].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[15].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[15].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[15].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[15].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[15].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[15].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 16 && self.globalSecondaryIndexes[16].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[16].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[16].keySchema) > 0 ? self.globalSecondaryIndexes[16].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[16].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[16].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[16].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[16].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[16].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[16].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[16].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[16].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 17 && self.globalSecondaryIndexes[17].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[17].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[17].keySchema) > 0 ? self.globalSecondaryIndexes[17].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[17].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[17].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[17].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[17].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[17].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[17].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[17].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[17].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 18 && self.globalSecondaryIndexes[18].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[18].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[18].keySchema) > 0 ? self.globalSecondaryIndexes[18].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[18].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[18].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[18].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[18].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[18].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[18].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[18].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[18].keySchema[7].attributeName :\
                \ '') + '],' : '') + (size(self.globalSecondaryIndexes) > 19 && self.globalSecondaryIndexes[19].keySchema.exists(k,\
                \ !self.attributeDefinitions.exists(a, a.attributeName == k.attributeName))\
                \ ? ' Index: ' + self.globalSecondaryIndexes[19].indexName + ', Keys:\
                \ [' + (size(self.globalSecondaryIndexes[19].keySchema) > 0 ? self.globalSecondaryIndexes[19].keySchema[0].attributeName\
                \ : '') + (size(self.globalSecondaryIndexes[19].keySchema) > 1 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[1].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[19].keySchema) > 2 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[2].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[19].keySchema) > 3 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[3].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[19].keySchema) > 4 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[4].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[19].keySchema) > 5 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[5].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[19].keySchema) > 6 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[6].attributeName :\
                \ '') + (size(self.globalSecondaryIndexes[19].keySchema) > 7 ? ',\
                \ ' + self.globalSecondaryIndexes[19].keySchema[7].attributeName :\
                \ '') + '],' : '') + ' AttributeDefinitions: [' + (size(self.attributeDefinitions)\
                \ > 0 ? self.attributeDefinitions[0].attributeName : '') + (size(self.attributeDefinitions)\
                \ > 1 ? ', ' + self.attributeDefinitions[1].attributeName : '') +\
                \ (size(self.attributeDefinitions) > 2 ? ', ' + self.attributeDefinitions[2].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 3 ? ', ' + self.attributeDefinitions[3].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 4 ? ', ' + self.attributeDefinitions[4].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 5 ? ', ' + self.attributeDefinitions[5].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 6 ? ', ' + self.attributeDefinitions[6].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 7 ? ', ' + self.attributeDefinitions[7].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 8 ? ', ...' : '') + ']'"
              rule: "!has(self.globalSecondaryIndexes) || !self.globalSecondaryIndexes.exists(i,\
                \ i.keySchema.exists(k, !self.attributeDefinitions.exists(a, a.attributeName\
                \ == k.attributeName)))"
            - fieldPath: ".vectorIndexes"
              message: "One or more parameter values were invalid: One element in\
                \ SearchSchema is not defined in attribute definitions."
              messageExpression: "'One or more parameter values were invalid: One\
                \ element in SearchSchema is not defined in attribute definitions.'\
                \ + (size(self.vectorIndexes) > 0 && has(self.vectorIndexes[0].searchSchema)\
                \ && self.vectorIndexes[0].searchSchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName)) ? ' Index: ' + self.vectorIndexes[0].indexName\
                \ + ', SearchSchema: [' + (size(self.vectorIndexes[0].searchSchema)\
                \ > 0 ? self.vectorIndexes[0].searchSchema[0].attributeName : '')\
                \ + (size(self.vectorIndexes[0].searchSchema) > 1 ? ', ' + self.vectorIndexes[0].searchSchema[1].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 2 ? ', ' + self.vectorIndexes[0].searchSchema[2].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 3 ? ', ' + self.vectorIndexes[0].searchSchema[3].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 4 ? ', ' + self.vectorIndexes[0].searchSchema[4].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 5 ? ', ' + self.vectorIndexes[0].searchSchema[5].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 6 ? ', ' + self.vectorIndexes[0].searchSchema[6].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 7 ? ', ' + self.vectorIndexes[0].searchSchema[7].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 8 ? ', ' + self.vectorIndexes[0].searchSchema[8].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 9 ? ', ' + self.vectorIndexes[0].searchSchema[9].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 10 ? ', ' +\
                \ self.vectorIndexes[0].searchSchema[10].attributeName : '') + (size(self.vectorIndexes[0].searchSchema)\
                \ > 11 ? ', ' + self.vectorIndexes[0].searchSchema[11].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 12 ? ', ' +\
                \ self.vectorIndexes[0].searchSchema[12].attributeName : '') + (size(self.vectorIndexes[0].searchSchema)\
                \ > 13 ? ', ' + self.vectorIndexes[0].searchSchema[13].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 14 ? ', ' +\
                \ self.vectorIndexes[0].searchSchema[14].attributeName : '') + (size(self.vectorIndexes[0].searchSchema)\
                \ > 15 ? ', ' + self.vectorIndexes[0].searchSchema[15].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 16 ? ', ' +\
                \ self.vectorIndexes[0].searchSchema[16].attributeName : '') + (size(self.vectorIndexes[0].searchSchema)\
                \ > 17 ? ', ' + self.vectorIndexes[0].searchSchema[17].attributeName\
                \ : '') + (size(self.vectorIndexes[0].searchSchema) > 18 ? ', ' +\
                \ self.vectorIndexes[0].searchSchema[18].attributeName : '') + '],'\
                \ : '') + (size(self.vectorIndexes) > 1 && has(self.vectorIndexes[1].searchSchema)\
                \ && self.vectorIndexes[1].searchSchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName)) ? ' Index: ' + self.vectorIndexes[1].indexName\
                \ + ', SearchSchema: [' + (size(self.vectorIndexes[1].searchSchema)\
                \ > 0 ? self.vectorIndexes[1].searchSchema[0].attributeName : '')\
                \ + (size(self.vectorIndexes[1].searchSchema) > 1 ? ', ' + self.vectorIndexes[1].searchSchema[1].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 2 ? ', ' + self.vectorIndexes[1].searchSchema[2].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 3 ? ', ' + self.vectorIndexes[1].searchSchema[3].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 4 ? ', ' + self.vectorIndexes[1].searchSchema[4].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 5 ? ', ' + self.vectorIndexes[1].searchSchema[5].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 6 ? ', ' + self.vectorIndexes[1].searchSchema[6].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 7 ? ', ' + self.vectorIndexes[1].searchSchema[7].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 8 ? ', ' + self.vectorIndexes[1].searchSchema[8].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 9 ? ', ' + self.vectorIndexes[1].searchSchema[9].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 10 ? ', ' +\
                \ self.vectorIndexes[1].searchSchema[10].attributeName : '') + (size(self.vectorIndexes[1].searchSchema)\
                \ > 11 ? ', ' + self.vectorIndexes[1].searchSchema[11].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 12 ? ', ' +\
                \ self.vectorIndexes[1].searchSchema[12].attributeName : '') + (size(self.vectorIndexes[1].searchSchema)\
                \ > 13 ? ', ' + self.vectorIndexes[1].searchSchema[13].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 14 ? ', ' +\
                \ self.vectorIndexes[1].searchSchema[14].attributeName : '') + (size(self.vectorIndexes[1].searchSchema)\
                \ > 15 ? ', ' + self.vectorIndexes[1].searchSchema[15].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 16 ? ', ' +\
                \ self.vectorIndexes[1].searchSchema[16].attributeName : '') + (size(self.vectorIndexes[1].searchSchema)\
                \ > 17 ? ', ' + self.vectorIndexes[1].searchSchema[17].attributeName\
                \ : '') + (size(self.vectorIndexes[1].searchSchema) > 18 ? ', ' +\
                \ self.vectorIndexes[1].searchSchema[18].attributeName : '') + '],'\
                \ : '') + (size(self.vectorIndexes) > 2 && has(self.vectorIndexes[2].searchSchema)\
                \ && self.vectorIndexes[2].searchSchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName)) ? ' Index: ' + self.vectorIndexes[2].indexName\
                \ + ', SearchSchema: [' + (size(self.vectorIndexes[2].searchSchema)\
                \ > 0 ? self.vectorIndexes[2].searchSchema[0].attributeName : '')\
                \ + (size(self.vectorIndexes[2].searchSchema) > 1 ? ', ' + self.vectorIndexes[2].searchSchema[1].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 2 ? ', ' + self.vectorIndexes[2].searchSchema[2].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 3 ? ', ' + self.vectorIndexes[2].searchSchema[3].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 4 ? ', ' + self.vectorIndexes[2].searchSchema[4].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 5 ? ', ' + self.vectorIndexes[2].searchSchema[5].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 6 ? ', ' + self.vectorIndexes[2].searchSchema[6].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 7 ? ', ' + self.vectorIndexes[2].searchSchema[7].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 8 ? ', ' + self.vectorIndexes[2].searchSchema[8].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 9 ? ', ' + self.vectorIndexes[2].searchSchema[9].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 10 ? ', ' +\
                \ self.vectorIndexes[2].searchSchema[10].attributeName : '') + (size(self.vectorIndexes[2].searchSchema)\
                \ > 11 ? ', ' + self.vectorIndexes[2].searchSchema[11].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 12 ? ', ' +\
                \ self.vectorIndexes[2].searchSchema[12].attributeName : '') + (size(self.vectorIndexes[2].searchSchema)\
                \ > 13 ? ', ' + self.vectorIndexes[2].searchSchema[13].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 14 ? ', ' +\
                \ self.vectorIndexes[2].searchSchema[14].attributeName : '') + (size(self.vectorIndexes[2].searchSchema)\
                \ > 15 ? ', ' + self.vectorIndexes[2].searchSchema[15].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 16 ? ', ' +\
                \ self.vectorIndexes[2].searchSchema[16].attributeName : '') + (size(self.vectorIndexes[2].searchSchema)\
                \ > 17 ? ', ' + self.vectorIndexes[2].searchSchema[17].attributeName\
                \ : '') + (size(self.vectorIndexes[2].searchSchema) > 18 ? ', ' +\
                \ self.vectorIndexes[2].searchSchema[18].attributeName : '') + '],'\
                \ : '') + (size(self.vectorIndexes) > 3 && has(self.vectorIndexes[3].searchSchema)\
                \ && self.vectorIndexes[3].searchSchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName)) ? ' Index: ' + self.vectorIndexes[3].indexName\
                \ + ', SearchSchema: [' + (size(self.vectorIndexes[3].searchSchema)\
                \ > 0 ? self.vectorIndexes[3].searchSchema[0].attributeName : '')\
                \ + (size(self.vectorIndexes[3].searchSchema) > 1 ? ', ' + self.vectorIndexes[3].searchSchema[1].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 2 ? ', ' + self.vectorIndexes[3].searchSchema[2].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 3 ? ', ' + self.vectorIndexes[3].searchSchema[3].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 4 ? ', ' + self.vectorIndexes[3].searchSchema[4].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 5 ? ', ' + self.vectorIndexes[3].searchSchema[5].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 6 ? ', ' + self.vectorIndexes[3].searchSchema[6].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 7 ? ', ' + self.vectorIndexes[3].searchSchema[7].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 8 ? ', ' + self.vectorIndexes[3].searchSchema[8].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 9 ? ', ' + self.vectorIndexes[3].searchSchema[9].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 10 ? ', ' +\
                \ self.vectorIndexes[3].searchSchema[10].attributeName : '') + (size(self.vectorIndexes[3].searchSchema)\
                \ > 11 ? ', ' + self.vectorIndexes[3].searchSchema[11].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 12 ? ', ' +\
                \ self.vectorIndexes[3].searchSchema[12].attributeName : '') + (size(self.vectorIndexes[3].searchSchema)\
                \ > 13 ? ', ' + self.vectorIndexes[3].searchSchema[13].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 14 ? ', ' +\
                \ self.vectorIndexes[3].searchSchema[14].attributeName : '') + (size(self.vectorIndexes[3].searchSchema)\
                \ > 15 ? ', ' + self.vectorIndexes[3].searchSchema[15].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 16 ? ', ' +\
                \ self.vectorIndexes[3].searchSchema[16].attributeName : '') + (size(self.vectorIndexes[3].searchSchema)\
                \ > 17 ? ', ' + self.vectorIndexes[3].searchSchema[17].attributeName\
                \ : '') + (size(self.vectorIndexes[3].searchSchema) > 18 ? ', ' +\
                \ self.vectorIndexes[3].searchSchema[18].attributeName : '') + '],'\
                \ : '') + (size(self.vectorIndexes) > 4 && has(self.vectorIndexes[4].searchSchema)\
                \ && self.vectorIndexes[4].searchSchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName)) ? ' Index: ' + self.vectorIndexes[4].indexName\
                \ + ', SearchSchema: [' + (size(self.vectorIndexes[4].searchSchema)\
                \ > 0 ? self.vectorIndexes[4].searchSchema[0].attributeName : '')\
                \ + (size(self.vectorIndexes[4].searchSchema) > 1 ? ', ' + self.vectorIndexes[4].searchSchema[1].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 2 ? ', ' + self.vectorIndexes[4].searchSchema[2].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 3 ? ', ' + self.vectorIndexes[4].searchSchema[3].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 4 ? ', ' + self.vectorIndexes[4].searchSchema[4].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 5 ? ', ' + self.vectorIndexes[4].searchSchema[5].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 6 ? ', ' + self.vectorIndexes[4].searchSchema[6].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 7 ? ', ' + self.vectorIndexes[4].searchSchema[7].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 8 ? ', ' + self.vectorIndexes[4].searchSchema[8].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 9 ? ', ' + self.vectorIndexes[4].searchSchema[9].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 10 ? ', ' +\
                \ self.vectorIndexes[4].searchSchema[10].attributeName : '') + (size(self.vectorIndexes[4].searchSchema)\
                \ > 11 ? ', ' + self.vectorIndexes[4].searchSchema[11].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 12 ? ', ' +\
                \ self.vectorIndexes[4].searchSchema[12].attributeName : '') + (size(self.vectorIndexes[4].searchSchema)\
                \ > 13 ? ', ' + self.vectorIndexes[4].searchSchema[13].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 14 ? ', ' +\
                \ self.vectorIndexes[4].searchSchema[14].attributeName : '') + (size(self.vectorIndexes[4].searchSchema)\
                \ > 15 ? ', ' + self.vectorIndexes[4].searchSchema[15].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 16 ? ', ' +\
                \ self.vectorIndexes[4].searchSchema[16].attributeName : '') + (size(self.vectorIndexes[4].searchSchema)\
                \ > 17 ? ', ' + self.vectorIndexes[4].searchSchema[17].attributeName\
                \ : '') + (size(self.vectorIndexes[4].searchSchema) > 18 ? ', ' +\
                \ self.vectorIndexes[4].searchSchema[18].attributeName : '') + '],'\
                \ : '') + ' AttributeDefinitions: [' + (size(self.attributeDefinitions)\
                \ > 0 ? self.attributeDefinitions[0].attributeName : '') + (size(self.attributeDefinitions)\
                \ > 1 ? ', ' + self.attributeDefinitions[1].attributeName : '') +\
                \ (size(self.attributeDefinitions) > 2 ? ', ' + self.attributeDefinitions[2].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 3 ? ', ' + self.attributeDefinitions[3].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 4 ? ', ' + self.attributeDefinitions[4].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 5 ? ', ' + self.attributeDefinitions[5].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 6 ? ', ' + self.attributeDefinitions[6].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 7 ? ', ' + self.attributeDefinitions[7].attributeName\
                \ : '') + (size(self.attributeDefinitions) > 8 ? ', ...' : '') + ']'"
              rule: "!has(self.vectorIndexes) || !self.vectorIndexes.exists(i, has(i.searchSchema)\
                \ && i.searchSchema.exists(k, !self.attributeDefinitions.exists(a,\
                \ a.attributeName == k.attributeName)))"
            - fieldPath: ".attributeDefinitions"
              message: "attributeType of a key attribute is immutable. Restore the\
                \ previous type, or create a new table. Keys:"
              messageExpression: "'attributeType of a key attribute is immutable.\
                \ Restore the previous type, or create a new table. Keys: [' + (size(self.keySchema)\
                \ > 0 ? self.keySchema[0].attributeName : '') + (size(self.keySchema)\
                \ > 1 ? ', ' + self.keySchema[1].attributeName : '') + ']'"
              rule: "!self.attributeDefinitions.exists(a, !(a in oldSelf.attributeDefinitions)\
                \ && self.keySchema.exists(k, k.attributeName == a.attributeName))"
            - fieldPath: ".localSecondaryIndexes"
              message: "attributeType of a key attribute is immutable. Restore the\
                \ previous type, or create a new table. Local secondary indexes:"
              messageExpression: "'attributeType of a key attribute is immutable.\
                \ Restore the previous type, or create a new table. Local secondary\
                \ indexes:' + (size(self.localSecondaryIndexes) > 0 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && self.localSecondaryIndexes[0].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + self.localSecondaryIndexes[0].indexName\
                \ : '') + (size(self.localSecondaryIndexes) > 1 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && self.localSecondaryIndexes[1].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + self.localSecondaryIndexes[1].indexName\
                \ : '') + (size(self.localSecondaryIndexes) > 2 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && self.localSecondaryIndexes[2].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + self.localSecondaryIndexes[2].indexName\
                \ : '') + (size(self.localSecondaryIndexes) > 3 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && self.localSecondaryIndexes[3].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + self.localSecondaryIndexes[3].indexName\
                \ : '') + (size(self.localSecondaryIndexes) > 4 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && self.localSecondaryIndexes[4].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + self.localSecondaryIndexes[4].indexName\
                \ : '')"
              rule: "!has(self.localSecondaryIndexes) || !self.localSecondaryIndexes.exists(i,\
                \ self.attributeDefinitions.exists(a, !(a in oldSelf.attributeDefinitions)\
                \ && i.keySchema.exists(k, k.attributeName == a.attributeName)))"
            - fieldPath: ".globalSecondaryIndexes"
              message: "attributeType of a key attribute is immutable. To change it,\
                \ remove the index from globalSecondaryIndexes, apply the manifest,\
                \ and add the index again. Indexes:"
              messageExpression: "'attributeType of a key attribute is immutable.\
                \ To change it, remove the index from globalSecondaryIndexes, apply\
                \ the manifest, and add the index again. Indexes:' + (size(oldSelf.globalSecondaryIndexes)\
                \ > 0 && self.attributeDefinitions.exists(a, !(a in oldSelf.attributeDefinitions)\
                \ && oldSelf.globalSecondaryIndexes[0].keySchema.exists(k, k.attributeName\
                \ == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[0].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 1 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[1].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[1].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 2 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[2].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[2].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 3 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[3].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[3].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 4 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[4].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[4].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 5 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[5].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[5].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 6 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[6].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[6].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 7 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[7].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[7].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 8 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[8].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[8].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 9 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[9].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[9].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 10 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[10].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[10].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 11 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[11].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[11].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 12 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[12].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[12].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 13 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[13].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[13].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 14 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[14].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[14].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 15 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[15].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[15].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 16 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[16].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[16].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 17 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[17].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[17].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 18 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[18].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[18].indexName\
                \ : '') + (size(oldSelf.globalSecondaryIndexes) > 19 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && oldSelf.globalSecondaryIndexes[19].keySchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.globalSecondaryIndexes[19].indexName\
                \ : '')"
              rule: "!has(oldSelf.globalSecondaryIndexes) || !oldSelf.globalSecondaryIndexes.exists(i,\
                \ self.attributeDefinitions.exists(a, !(a in oldSelf.attributeDefinitions)\
                \ && i.keySchema.exists(k, k.attributeName == a.attributeName)))"
            - fieldPath: ".vectorIndexes"
              message: "attributeType of a search schema attribute is immutable. To\
                \ change it, remove the index from vectorIndexes, apply the manifest,\
                \ and add the index again. Indexes:"
              messageExpression: "'attributeType of a search schema attribute is immutable.\
                \ To change it, remove the index from vectorIndexes, apply the manifest,\
                \ and add the index again. Indexes:' + (size(oldSelf.vectorIndexes)\
                \ > 0 && self.attributeDefinitions.exists(a, !(a in oldSelf.attributeDefinitions)\
                \ && has(oldSelf.vectorIndexes[0].searchSchema) && oldSelf.vectorIndexes[0].searchSchema.exists(k,\
                \ k.attributeName == a.attributeName)) ? ' ' + oldSelf.vectorIndexes[0].indexName\
                \ : '') + (size(oldSelf.vectorIndexes) > 1 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && has(oldSelf.vectorIndexes[1].searchSchema)\
                \ && oldSelf.vectorIndexes[1].searchSchema.exists(k, k.attributeName\
                \ == a.attributeName)) ? ' ' + oldSelf.vectorIndexes[1].indexName\
                \ : '') + (size(oldSelf.vectorIndexes) > 2 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && has(oldSelf.vectorIndexes[2].searchSchema)\
                \ && oldSelf.vectorIndexes[2].searchSchema.exists(k, k.attributeName\
                \ == a.attributeName)) ? ' ' + oldSelf.vectorIndexes[2].indexName\
                \ : '') + (size(oldSelf.vectorIndexes) > 3 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && has(oldSelf.vectorIndexes[3].searchSchema)\
                \ && oldSelf.vectorIndexes[3].searchSchema.exists(k, k.attributeName\
                \ == a.attributeName)) ? ' ' + oldSelf.vectorIndexes[3].indexName\
                \ : '') + (size(oldSelf.vectorIndexes) > 4 && self.attributeDefinitions.exists(a,\
                \ !(a in oldSelf.attributeDefinitions) && has(oldSelf.vectorIndexes[4].searchSchema)\
                \ && oldSelf.vectorIndexes[4].searchSchema.exists(k, k.attributeName\
                \ == a.attributeName)) ? ' ' + oldSelf.vectorIndexes[4].indexName\
                \ : '')"
              rule: "!has(oldSelf.vectorIndexes) || !oldSelf.vectorIndexes.exists(i,\
                \ self.attributeDefinitions.exists(a, !(a in oldSelf.attributeDefinitions)\
                \ && has(i.searchSchema) && i.searchSchema.exists(k, k.attributeName\
                \ == a.attributeName)))"
            - fieldPath: ".localSecondaryIndexes"
              message: "One or more parameter values were invalid: Table KeySchema\
                \ does not have a range key, which is required when specifying a LocalSecondaryIndex"
              rule: "!has(self.localSecondaryIndexes) || size(self.localSecondaryIndexes)\
                \ == 0 || size(self.keySchema) != 1"
            - fieldPath: ".localSecondaryIndexes"
              message: "One or more parameter values were invalid: Index KeySchema\
                \ does not have the same leading hash key as table KeySchema"
              messageExpression: "'One or more parameter values were invalid: Index\
                \ KeySchema does not have the same leading hash key as table KeySchema.\
                \ table hash key: ' + self.keySchema[0].attributeName"
              rule: "!has(self.localSecondaryIndexes) || size(self.keySchema) == 0\
                \ || self.localSecondaryIndexes.all(i, size(i.keySchema) == 0 || i.keySchema[0].attributeName\
                \ == self.keySchema[0].attributeName)"
            - fieldPath: ".localSecondaryIndexes"
              message: "localSecondaryIndexes is immutable: local secondary indexes\
                \ can only be created with their table. Use a global secondary index,\
                \ or create a new table"
              rule: "(has(self.localSecondaryIndexes) ? self.localSecondaryIndexes\
                \ : []) == (has(oldSelf.localSecondaryIndexes) ? oldSelf.localSecondaryIndexes\
                \ : [])"
            - fieldPath: ".vectorIndexes"
              message: "One or more parameter values were invalid: Duplicate index\
                \ name"
              rule: "!has(self.vectorIndexes) || !self.vectorIndexes.exists(v, (has(self.globalSecondaryIndexes)\
                \ && self.globalSecondaryIndexes.exists(o, o.indexName == v.indexName))\
                \ || (has(self.localSecondaryIndexes) && self.localSecondaryIndexes.exists(o,\
                \ o.indexName == v.indexName)))"
            - fieldPath: ".vectorIndexes"
              message: "One or more parameter values were invalid: Vector indexes\
                \ are only supported for PAY_PER_REQUEST tables"
              rule: "!(!has(self.billingMode) || self.billingMode == 'PROVISIONED')\
                \ || !has(self.vectorIndexes) || size(self.vectorIndexes) == 0"
            - fieldPath: ".vectorIndexes"
              message: "One or more parameter values were invalid: Conflicting attribute\
                \ definition. All VectorIndexes on the same vector attribute must\
                \ use the same dimensions."
              messageExpression: "'One or more parameter values were invalid: Conflicting\
                \ attribute definition for' + (size(self.vectorIndexes) > 0 && self.vectorIndexes.exists(o,\
                \ o.vectorAttribute.attributeName == self.vectorIndexes[0].vectorAttribute.attributeName\
                \ && o.dimensions < self.vectorIndexes[0].dimensions) ? ' \\'' + self.vectorIndexes[0].vectorAttribute.attributeName\
                \ + '\\'' : '') + (size(self.vectorIndexes) > 1 && self.vectorIndexes.exists(o,\
                \ o.vectorAttribute.attributeName == self.vectorIndexes[1].vectorAttribute.attributeName\
                \ && o.dimensions < self.vectorIndexes[1].dimensions) ? ' \\'' + self.vectorIndexes[1].vectorAttribute.attributeName\
                \ + '\\'' : '') + (size(self.vectorIndexes) > 2 && self.vectorIndexes.exists(o,\
                \ o.vectorAttribute.attributeName == self.vectorIndexes[2].vectorAttribute.attributeName\
                \ && o.dimensions < self.vectorIndexes[2].dimensions) ? ' \\'' + self.vectorIndexes[2].vectorAttribute.attributeName\
                \ + '\\'' : '') + (size(self.vectorIndexes) > 3 && self.vectorIndexes.exists(o,\
                \ o.vectorAttribute.attributeName == self.vectorIndexes[3].vectorAttribute.attributeName\
                \ && o.dimensions < self.vectorIndexes[3].dimensions) ? ' \\'' + self.vectorIndexes[3].vectorAttribute.attributeName\
                \ + '\\'' : '') + (size(self.vectorIndexes) > 4 && self.vectorIndexes.exists(o,\
                \ o.vectorAttribute.attributeName == self.vectorIndexes[4].vectorAttribute.attributeName\
                \ && o.dimensions < self.vectorIndexes[4].dimensions) ? ' \\'' + self.vectorIndexes[4].vectorAttribute.attributeName\
                \ + '\\'' : '') + '. All VectorIndexes on the same vector attribute\
                \ must use the same dimensions.'"
              rule: "!has(self.vectorIndexes) || !self.vectorIndexes.exists(i, self.vectorIndexes.exists(o,\
                \ o.vectorAttribute.attributeName == i.vectorAttribute.attributeName\
                \ && o.dimensions < i.dimensions))"
            - fieldPath: ".vectorIndexes"
              message: "One or more parameter values were invalid: Conflicting attribute\
                \ definition. A vector attribute cannot be defined in AttributeDefinitions."
              messageExpression: "'One or more parameter values were invalid: Conflicting\
                \ attribute definition for' + (size(self.vectorIndexes) > 0 && self.attributeDefinitions.exists(a,\
                \ a.attributeName == self.vectorIndexes[0].vectorAttribute.attributeName)\
                \ ? ' \\'' + self.vectorIndexes[0].vectorAttribute.attributeName +\
                \ '\\'' : '') + (size(self.vectorIndexes) > 1 && self.attributeDefinitions.exists(a,\
                \ a.attributeName == self.vectorIndexes[1].vectorAttribute.attributeName)\
                \ ? ' \\'' + self.vectorIndexes[1].vectorAttribute.attributeName +\
                \ '\\'' : '') + (size(self.vectorIndexes) > 2 && self.attributeDefinitions.exists(a,\
                \ a.attributeName == self.vectorIndexes[2].vectorAttribute.attributeName)\
                \ ? ' \\'' + self.vectorIndexes[2].vectorAttribute.attributeName +\
                \ '\\'' : '') + (size(self.vectorIndexes) > 3 && self.attributeDefinitions.exists(a,\
                \ a.attributeName == self.vectorIndexes[3].vectorAttribute.attributeName)\
                \ ? ' \\'' + self.vectorIndexes[3].vectorAttribute.attributeName +\
                \ '\\'' : '') + (size(self.vectorIndexes) > 4 && self.attributeDefinitions.exists(a,\
                \ a.attributeName == self.vectorIndexes[4].vectorAttribute.attributeName)\
                \ ? ' \\'' + self.vectorIndexes[4].vectorAttribute.attributeName +\
                \ '\\'' : '') + '. A vector attribute cannot be defined in AttributeDefinitions.'"
              rule: "!has(self.vectorIndexes) || !self.vectorIndexes.exists(i, self.attributeDefinitions.exists(a,\
                \ a.attributeName == i.vectorAttribute.attributeName))"
            - message: "One or more parameter values were invalid: Number of attributes\
                \ projected into all indexes of the table exceeds the limit of 100"
              rule: "(has(self.globalSecondaryIndexes) ? (size(self.globalSecondaryIndexes)\
                \ > 0 && has(self.globalSecondaryIndexes[0].projection) && has(self.globalSecondaryIndexes[0].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[0].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 1 && has(self.globalSecondaryIndexes[1].projection)\
                \ && has(self.globalSecondaryIndexes[1].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[1].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 2 && has(self.globalSecondaryIndexes[2].projection)\
                \ && has(self.globalSecondaryIndexes[2].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[2].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 3 && has(self.globalSecondaryIndexes[3].projection)\
                \ && has(self.globalSecondaryIndexes[3].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[3].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 4 && has(self.globalSecondaryIndexes[4].projection)\
                \ && has(self.globalSecondaryIndexes[4].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[4].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 5 && has(self.globalSecondaryIndexes[5].projection)\
                \ && has(self.globalSecondaryIndexes[5].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[5].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 6 && has(self.globalSecondaryIndexes[6].projection)\
                \ && has(self.globalSecondaryIndexes[6].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[6].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 7 && has(self.globalSecondaryIndexes[7].projection)\
                \ && has(self.globalSecondaryIndexes[7].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[7].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 8 && has(self.globalSecondaryIndexes[8].projection)\
                \ && has(self.globalSecondaryIndexes[8].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[8].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 9 && has(self.globalSecondaryIndexes[9].projection)\
                \ && has(self.globalSecondaryIndexes[9].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[9].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 10 && has(self.globalSecondaryIndexes[10].projection)\
                \ && has(self.globalSecondaryIndexes[10].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[10].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 11 && has(self.globalSecondaryIndexes[11].projection)\
                \ && has(self.globalSecondaryIndexes[11].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[11].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 12 && has(self.globalSecondaryIndexes[12].projection)\
                \ && has(self.globalSecondaryIndexes[12].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[12].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 13 && has(self.globalSecondaryIndexes[13].projection)\
                \ && has(self.globalSecondaryIndexes[13].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[13].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 14 && has(self.globalSecondaryIndexes[14].projection)\
                \ && has(self.globalSecondaryIndexes[14].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[14].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 15 && has(self.globalSecondaryIndexes[15].projection)\
                \ && has(self.globalSecondaryIndexes[15].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[15].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 16 && has(self.globalSecondaryIndexes[16].projection)\
                \ && has(self.globalSecondaryIndexes[16].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[16].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 17 && has(self.globalSecondaryIndexes[17].projection)\
                \ && has(self.globalSecondaryIndexes[17].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[17].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 18 && has(self.globalSecondaryIndexes[18].projection)\
                \ && has(self.globalSecondaryIndexes[18].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[18].projection.nonKeyAttributes)\
                \ : 0) + (size(self.globalSecondaryIndexes) > 19 && has(self.globalSecondaryIndexes[19].projection)\
                \ && has(self.globalSecondaryIndexes[19].projection.nonKeyAttributes)\
                \ ? size(self.globalSecondaryIndexes[19].projection.nonKeyAttributes)\
                \ : 0) : 0) + (has(self.localSecondaryIndexes) ? (size(self.localSecondaryIndexes)\
                \ > 0 && has(self.localSecondaryIndexes[0].projection) && has(self.localSecondaryIndexes[0].projection.nonKeyAttributes)\
                \ ? size(self.localSecondaryIndexes[0].projection.nonKeyAttributes)\
                \ : 0) + (size(self.localSecondaryIndexes) > 1 && has(self.localSecondaryIndexes[1].projection)\
                \ && has(self.localSecondaryIndexes[1].projection.nonKeyAttributes)\
                \ ? size(self.localSecondaryIndexes[1].projection.nonKeyAttributes)\
                \ : 0) + (size(self.localSecondaryIndexes) > 2 && has(self.localSecondaryIndexes[2].projection)\
                \ && has(self.localSecondaryIndexes[2].projection.nonKeyAttributes)\
                \ ? size(self.localSecondaryIndexes[2].projection.nonKeyAttributes)\
                \ : 0) + (size(self.localSecondaryIndexes) > 3 && has(self.localSecondaryIndexes[3].projection)\
                \ && has(self.localSecondaryIndexes[3].projection.nonKeyAttributes)\
                \ ? size(self.localSecondaryIndexes[3].projection.nonKeyAttributes)\
                \ : 0) + (size(self.localSecondaryIndexes) > 4 && has(self.localSecondaryIndexes[4].projection)\
                \ && has(self.localSecondaryIndexes[4].projection.nonKeyAttributes)\
                \ ? size(self.localSecondaryIndexes[4].projection.nonKeyAttributes)\
                \ : 0) : 0) <= 100"
            - fieldPath: ".provisionedThroughput"
              message: "One or more parameter values were invalid: ReadCapacityUnits\
                \ and WriteCapacityUnits must both be specified when BillingMode is\
                \ PROVISIONED"
              rule: "!(!has(self.billingMode) || self.billingMode == 'PROVISIONED')\
                \ || has(self.provisionedThroughput) || has(self.restoreFrom) || (has(self.autoscaling)\
                \ && has(self.autoscaling.read) && has(self.autoscaling.write))"
            - fieldPath: ".provisionedThroughput"
              message: "1 validation error detected: Value at 'ProvisionedThroughput.ReadCapacityUnits'\
                \ failed to satisfy constraint: Member must have value greater than\
                \ or equal to 1"
              rule: "!(!has(self.billingMode) || self.billingMode == 'PROVISIONED')\
                \ || !has(self.provisionedThroughput) || self.provisionedThroughput.readCapacityUnits\
                \ >= 1"
            - fieldPath: ".provisionedThroughput"
              message: "1 validation error detected: Value at 'ProvisionedThroughput.WriteCapacityUnits'\
                \ failed to satisfy constraint: Member must have value greater than\
                \ or equal to 1"
              rule: "!(!has(self.billingMode) || self.billingMode == 'PROVISIONED')\
                \ || !has(self.provisionedThroughput) || self.provisionedThroughput.writeCapacityUnits\
                \ >= 1"
            - fieldPath: ".globalSecondaryIndexes"
              message: "One or more parameter values were invalid: ReadCapacityUnits\
                \ and WriteCapacityUnits must both be specified for index when BillingMode\
                \ is PROVISIONED"
              rule: "!(!has(self.billingMode) || self.billingMode == 'PROVISIONED')\
                \ || !has(self.globalSecondaryIndexes) || has(self.restoreFrom) ||\
                \ self.globalSecondaryIndexes.all(i, has(i.provisionedThroughput)\
                \ ? i.provisionedThroughput.readCapacityUnits >= 1 && i.provisionedThroughput.writeCapacityUnits\
                \ >= 1 : (has(self.autoscaling) && has(self.autoscaling.indexes) &&\
                \ self.autoscaling.indexes.exists(x, x.indexName == i.indexName &&\
                \ has(x.read) && has(x.write))))"
            - fieldPath: ".streamSpecification"
              message: "Table already has an enabled stream"
              messageExpression: "'Table already has an enabled stream: TableName:\
                \ ' + self.tableName"
              rule: "!has(self.streamSpecification) || !has(oldSelf.streamSpecification)\
                \ || !self.streamSpecification.streamEnabled || !oldSelf.streamSpecification.streamEnabled\
                \ || !has(self.streamSpecification.streamViewType) || !has(oldSelf.streamSpecification.streamViewType)\
                \ || self.streamSpecification.streamViewType == oldSelf.streamSpecification.streamViewType"
            - fieldPath: ".migration"
              message: "migration cannot be combined with restoreFrom or restoreInPlace.\
                \ Restore into another table, or end the migration first"
              rule: "!has(self.migration) || !has(self.restoreFrom) && !has(self.restoreInPlace)"
            - fieldPath: ".migration"
              message: "migration cannot be combined with tableReplicas. Add the regions\
                \ after you have cut over and removed migration"
              rule: "!has(self.migration) || !has(self.tableReplicas) || size(self.tableReplicas)\
                \ == 0"
            - fieldPath: ".poolRef"
              message: "poolRef is immutable: a table cannot move to another pool.\
                \ Create a new table in that pool instead"
              rule: "has(self.poolRef) && has(oldSelf.poolRef) ? self.poolRef == oldSelf.poolRef\
                \ : (!has(self.poolRef) || self.poolRef.name == 'default' && !has(self.poolRef.__namespace__))\
                \ && (!has(oldSelf.poolRef) || oldSelf.poolRef.name == 'default' &&\
                \ !has(oldSelf.poolRef.__namespace__))"
            - fieldPath: ".autoscaling"
              message: "autoscaling.indexes refers to an index that is not in globalSecondaryIndexes.\
                \ Correct the indexName, or remove the entry"
              rule: "!has(self.autoscaling) || !has(self.autoscaling.indexes) || self.autoscaling.indexes.all(x,\
                \ has(self.globalSecondaryIndexes) && self.globalSecondaryIndexes.exists(i,\
                \ i.indexName == x.indexName))"
          status:
            default:
              observedGeneration: -1
            description: "The observed state of the Table. Only the operator writes\
              \ it."
            properties:
              ackResourceMetadata:
                description: "The identity of the table, in the format of AWS Controllers\
                  \ for Kubernetes (ACK)."
                properties:
                  arn:
                    description: "The Amazon Resource Name (ARN)."
                    type: "string"
                  ownerAccountID:
                    description: "The AWS account ID in the ARN: `000000000000`, or\
                      \ that of a tenant."
                    type: "string"
                  partition:
                    description: "The AWS partition in the ARN. Always `aws`."
                    type: "string"
                  region:
                    description: "The region of the pool."
                    type: "string"
                required:
                - "ownerAccountID"
                - "region"
                type: "object"
              archivalSummary:
                description: "Exists for compatibility with ACK and is never set."
                properties:
                  archivalBackupARN:
                    description: "The ARN of the archival backup. Never set."
                    type: "string"
                  archivalDateTime:
                    description: "The time of the archival. Never set."
                    format: "date-time"
                    type: "string"
                  archivalReason:
                    description: "The reason for the archival. Never set."
                    type: "string"
                type: "object"
              conditions:
                description: "The current conditions, starting with `Ready`."
                items:
                  properties:
                    lastTransitionTime:
                      description: "The time at which the status last changed."
                      format: "date-time"
                      type: "string"
                    message:
                      description: "A human-readable explanation of the status."
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      description: "The `metadata.generation` that the condition describes."
                      format: "int64"
                      type: "integer"
                    reason:
                      description: "A machine-readable reason for the status, in CamelCase."
                      maxLength: 1024
                      type: "string"
                    status:
                      description: "The status of the condition: `True`, `False` or\
                        \ `Unknown`."
                      enum:
                      - "True"
                      - "False"
                      - "Unknown"
                      type: "string"
                    type:
                      description: "The type of the condition, such as `Ready`."
                      maxLength: 316
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              continuousBackups:
                description: "The recovery window of point-in-time recovery (PITR).\
                  \ Absent if PITR is disabled."
                properties:
                  earliestRestorableDateTime:
                    description: "The earliest recovery point after the latest gap,\
                      \ in RFC 3339 format. Refreshed about every five minutes. Absent\
                      \ while the table cannot be restored."
                    format: "date-time"
                    type: "string"
                  latestRestorableDateTime:
                    description: "The latest recovery point, in RFC 3339 format. Refreshed\
                      \ about every five minutes. Absent while the table cannot be\
                      \ restored."
                    format: "date-time"
                    type: "string"
                  recoveryPeriodInDays:
                    description: "The recovery period, in days."
                    format: "int32"
                    type: "integer"
                type: "object"
              creationDateTime:
                description: "The time at which the table was created, in RFC 3339\
                  \ format."
                format: "date-time"
                type: "string"
              globalSecondaryIndexesDescriptions:
                description: "The state of each global secondary index."
                items:
                  properties:
                    backfillPercent:
                      description: "The progress of the backfill, from 0 to 100 percent.\
                        \ Present only during the backfill."
                      format: "int32"
                      type: "integer"
                    backfilling:
                      description: "True while the index is being backfilled from\
                        \ the table's existing items."
                      type: "boolean"
                    estimate:
                      description: "The rate and the remaining time of the backfill.\
                        \ Present once it has made some progress."
                      properties:
                        itemsPerSecond:
                          description: "The mean number of items per second since\
                            \ the job began."
                          format: "int64"
                          type: "integer"
                        secondsLeft:
                          description: "The time that the job still needs at its mean\
                            \ rate, in seconds."
                          format: "int64"
                          type: "integer"
                      type: "object"
                    indexARN:
                      description: "The ARN of the index."
                      type: "string"
                    indexName:
                      description: "The name of the index."
                      type: "string"
                    indexSizeBytes:
                      description: "The size of the index, in bytes."
                      format: "int64"
                      type: "integer"
                    indexStatus:
                      description: "The state of the index: `CREATING`, `UPDATING`,\
                        \ `DELETING` or `ACTIVE`."
                      type: "string"
                    itemCount:
                      description: "The number of items in the index."
                      format: "int64"
                      type: "integer"
                    keySchema:
                      description: "The key of the index."
                      items:
                        properties:
                          attributeName:
                            description: "The name of an attribute in `attributeDefinitions`."
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          keyType:
                            description: "The role of the attribute: `HASH` for the\
                              \ partition key, or `RANGE` for the sort key."
                            enum:
                            - "HASH"
                            - "RANGE"
                            type: "string"
                        required:
                        - "attributeName"
                        - "keyType"
                        type: "object"
                      type: "array"
                    onDemandThroughput:
                      description: "The maximum throughput of the index in on-demand\
                        \ mode."
                      properties:
                        maxReadRequestUnits:
                          description: "The maximum read request units per second:\
                            \ at least 1, or -1 for no limit."
                          format: "int64"
                          type: "integer"
                        maxWriteRequestUnits:
                          description: "The maximum write request units per second:\
                            \ at least 1, or -1 for no limit."
                          format: "int64"
                          type: "integer"
                      type: "object"
                    projection:
                      description: "The attributes that are copied into the index\
                        \ in addition to the keys."
                      properties:
                        nonKeyAttributes:
                          description: "Up to 20 non-key attributes to copy into the\
                            \ index. Required with `INCLUDE`, and not allowed with\
                            \ other projection types."
                          items:
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          maxItems: 20
                          type: "array"
                        projectionType:
                          description: "Selects the attributes in the index: `ALL`,\
                            \ `KEYS_ONLY`, or `INCLUDE` for the keys and `nonKeyAttributes`."
                          enum:
                          - "ALL"
                          - "INCLUDE"
                          - "KEYS_ONLY"
                          type: "string"
                      type: "object"
                    provisionedThroughput:
                      description: "The current provisioned capacity of the index."
                      properties:
                        lastDecreaseDateTime:
                          description: "The time of the last capacity decrease, in\
                            \ RFC 3339 format."
                          format: "date-time"
                          type: "string"
                        lastIncreaseDateTime:
                          description: "The time of the last capacity increase, in\
                            \ RFC 3339 format."
                          format: "date-time"
                          type: "string"
                        numberOfDecreasesToday:
                          description: "The number of capacity decreases in the current\
                            \ UTC day."
                          format: "int64"
                          type: "integer"
                        readCapacityUnits:
                          description: "Read capacity units (RCU). One unit is one\
                            \ strongly consistent read of up to 4 KB per second."
                          format: "int64"
                          type: "integer"
                        writeCapacityUnits:
                          description: "Write capacity units (WCU). One unit is one\
                            \ write of up to 1 KB per second."
                          format: "int64"
                          type: "integer"
                      type: "object"
                    warmThroughput:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      properties:
                        readUnitsPerSecond:
                          description: "The warm read units per second. Never set."
                          format: "int64"
                          type: "integer"
                        status:
                          description: "The state of the warm throughput. Never set."
                          type: "string"
                        writeUnitsPerSecond:
                          description: "The warm write units per second. Never set."
                          format: "int64"
                          type: "integer"
                      type: "object"
                  required:
                  - "indexName"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "indexName"
                x-kubernetes-list-type: "map"
              globalTableVersion:
                description: "The DynamoDB global tables version, `2019.11.21`. Absent\
                  \ if the table has no replicas."
                type: "string"
              itemCount:
                description: "The number of items in the table. Refreshed periodically."
                format: "int64"
                type: "integer"
              lastHandledReconcileAt:
                description: "The value of the annotation `tepui.dev/reconcile-requested-at`\
                  \ that the operator handled last."
                type: "string"
              latestStreamARN:
                description: "The ARN of the table's latest stream."
                type: "string"
              latestStreamLabel:
                description: "The label of the table's latest stream, which is a timestamp."
                type: "string"
              migration:
                description: "The state of the live migration. Absent if the table\
                  \ has none."
                properties:
                  changesApplied:
                    description: "The number of changes from the source's stream that\
                      \ have been applied. Refreshed periodically."
                    format: "int64"
                    type: "integer"
                  credentialsSecretName:
                    description: "The Secret with the source's credentials. The pool\
                      \ needs it until the migration has ended, even after you remove\
                      \ `spec.migration`."
                    type: "string"
                  cutoverTime:
                    description: "The time of the cutover, in RFC 3339 format."
                    type: "string"
                  itemsCopied:
                    description: "The number of items that the initial copy has read.\
                      \ Refreshed periodically."
                    format: "int64"
                    type: "integer"
                  itemsTotal:
                    description: "The source's estimate of its number of items."
                    format: "int64"
                    type: "integer"
                  lagSeconds:
                    description: "How far this table is behind the source, in seconds.\
                      \ Refreshed periodically."
                    format: "int64"
                    type: "integer"
                  lastSourceWriteTime:
                    description: "The time of the last known write to the source,\
                      \ in RFC 3339 format. Refreshed periodically."
                    type: "string"
                  lastVerification:
                    description: "The result of the last complete verification."
                    properties:
                      completionTime:
                        description: "The time at which the verification ended, in\
                          \ RFC 3339 format."
                        type: "string"
                      differences:
                        description: "The number of items that differed."
                        format: "int64"
                        type: "integer"
                      itemsCompared:
                        description: "The number of items that were compared."
                        format: "int64"
                        type: "integer"
                      repaired:
                        description: "The number of differing items that were repaired."
                        format: "int64"
                        type: "integer"
                      token:
                        description: "The value of `spec.migration.verification` that\
                          \ requested the verification, if any."
                        type: "string"
                    type: "object"
                  message:
                    description: "A human-readable description of the phase."
                    type: "string"
                  phase:
                    description: "The phase: `Starting`, `Copying`, `Following`, `Verifying`,\
                      \ `Draining`, `CutOver` or `RollingBack`. The table accepts\
                      \ writes only in `CutOver`."
                    type: "string"
                  problem:
                    description: "The problem that stalls the migration. Absent if\
                      \ no problem is known."
                    properties:
                      message:
                        description: "What happened and what to do."
                        type: "string"
                      reason:
                        description: "A machine-readable reason, in CamelCase."
                        type: "string"
                    type: "object"
                  reverseLagSeconds:
                    description: "How far the source is behind this table during reverse\
                      \ replication, in seconds. Refreshed periodically."
                    format: "int64"
                    type: "integer"
                  segments:
                    description: "The number of segments of the initial copy."
                    format: "int32"
                    type: "integer"
                  segmentsDone:
                    description: "The number of segments of the initial copy that\
                      \ are complete."
                    format: "int32"
                    type: "integer"
                  sourceStillWritten:
                    description: "True if an application writes to the source although\
                      \ `primary` is `Target`."
                    type: "boolean"
                type: "object"
              observedGeneration:
                description: "The `metadata.generation` that this status describes.\
                  \ It is -1 until the first reconciliation."
                format: "int64"
                type: "integer"
              pool:
                description: "The name of the StoragePool that holds the table."
                type: "string"
              poolID:
                description: "The ID of the pool that last had the table. Another\
                  \ pool does not create it empty."
                type: "string"
              provisionedThroughput:
                description: "The current provisioned capacity, including changes\
                  \ by autoscaling. Absent in on-demand mode."
                properties:
                  lastDecreaseDateTime:
                    description: "The time of the last capacity decrease, in RFC 3339\
                      \ format."
                    format: "date-time"
                    type: "string"
                  lastIncreaseDateTime:
                    description: "The time of the last capacity increase, in RFC 3339\
                      \ format."
                    format: "date-time"
                    type: "string"
                  numberOfDecreasesToday:
                    description: "The number of capacity decreases in the current\
                      \ UTC day."
                    format: "int64"
                    type: "integer"
                  readCapacityUnits:
                    description: "Read capacity units (RCU). One unit is one strongly\
                      \ consistent read of up to 4 KB per second."
                    format: "int64"
                    type: "integer"
                  writeCapacityUnits:
                    description: "Write capacity units (WCU). One unit is one write\
                      \ of up to 1 KB per second."
                    format: "int64"
                    type: "integer"
                type: "object"
              replicas:
                description: "The state of the table's replicas in other regions."
                items:
                  properties:
                    globalSecondaryIndexes:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      items:
                        properties:
                          indexName:
                            description: "The name of the index. Never set."
                            type: "string"
                          provisionedThroughputOverride:
                            description: "The read capacity of the index in the replica.\
                              \ Never set."
                            properties:
                              readCapacityUnits:
                                description: "The read capacity units of the replica.\
                                  \ Not used."
                                format: "int64"
                                type: "integer"
                            type: "object"
                          warmThroughput:
                            description: "The warm throughput of the index in the\
                              \ replica. Never set."
                            properties:
                              readUnitsPerSecond:
                                description: "The warm read units per second. Never\
                                  \ set."
                                format: "int64"
                                type: "integer"
                              status:
                                description: "The state of the warm throughput. Never\
                                  \ set."
                                type: "string"
                              writeUnitsPerSecond:
                                description: "The warm write units per second. Never\
                                  \ set."
                                format: "int64"
                                type: "integer"
                            type: "object"
                        required:
                        - "indexName"
                        type: "object"
                      type: "array"
                    kmsMasterKeyID:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      type: "string"
                    oldestChangeDateTime:
                      description: "The time of the oldest local write that has not\
                        \ been replicated to this region, in RFC 3339 format. Absent\
                        \ if the replication lag is less than a minute."
                      format: "date-time"
                      type: "string"
                    provisionedThroughputOverride:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      properties:
                        readCapacityUnits:
                          description: "The read capacity units of the replica. Not\
                            \ used."
                          format: "int64"
                          type: "integer"
                      type: "object"
                    regionName:
                      description: "The region of the replica."
                      type: "string"
                    replicaInaccessibleDateTime:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      format: "date-time"
                      type: "string"
                    replicaStatus:
                      description: "The state of the replica: `CREATING`, `ACTIVE`,\
                        \ `DELETING`, `CREATION_FAILED`, or `ARCHIVED` while that\
                        \ region keeps its deleted table."
                      type: "string"
                    replicaStatusDescription:
                      description: "The reason why the replica is not active, or how\
                        \ its settings differ. Absent if there is no problem."
                      type: "string"
                    replicaStatusPercentProgress:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      type: "string"
                    replicaTableClassSummary:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      properties:
                        lastUpdateDateTime:
                          description: "The time of the last change of the table class.\
                            \ Never set."
                          format: "date-time"
                          type: "string"
                        tableClass:
                          description: "The table class of the replica. Never set."
                          type: "string"
                      type: "object"
                    warmThroughput:
                      description: "Exists for compatibility with ACK and is never\
                        \ set."
                      properties:
                        readUnitsPerSecond:
                          description: "The warm read units per second. Never set."
                          format: "int64"
                          type: "integer"
                        status:
                          description: "The state of the warm throughput. Never set."
                          type: "string"
                        writeUnitsPerSecond:
                          description: "The warm write units per second. Never set."
                          format: "int64"
                          type: "integer"
                      type: "object"
                  required:
                  - "regionName"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "regionName"
                x-kubernetes-list-type: "map"
              resourcePolicy:
                description: "The resource-based policy in effect, whether it was\
                  \ set in the spec or through the DynamoDB API."
                type: "string"
              restoreInPlace:
                description: "The restore in place that is in progress, or else the\
                  \ most recent one."
                properties:
                  estimate:
                    description: "The rate and the remaining time of the restore.\
                      \ Present once it has made some progress."
                    properties:
                      itemsPerSecond:
                        description: "The mean number of items per second since the\
                          \ job began."
                        format: "int64"
                        type: "integer"
                      secondsLeft:
                        description: "The time that the job still needs at its mean\
                          \ rate, in seconds."
                        format: "int64"
                        type: "integer"
                    type: "object"
                  from:
                    description: "The source of the restore. Changing the source in\
                      \ the spec after the switch has no effect."
                    properties:
                      backupARN:
                        description: "The ARN of a backup in the table's pool."
                        maxLength: 1024
                        minLength: 37
                        type: "string"
                      backupName:
                        description: "The name of a backup in the table's pool, as\
                          \ in the DynamoDB API. If several backups have this name,\
                          \ the newest available one is used, preferring those of\
                          \ a table with the same name."
                        maxLength: 255
                        minLength: 3
                        type: "string"
                      backupRef:
                        description: "A Backup resource in the same namespace. The\
                          \ restore waits until the backup is available."
                        properties:
                          name:
                            description: "The name of the referenced object in the\
                              \ same namespace."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      importARN:
                        description: "The ARN of an import. It is set when a client\
                          \ calls ImportTable. Not allowed in `restoreInPlace`."
                        maxLength: 1024
                        minLength: 37
                        type: "string"
                      namespace:
                        description: "The namespace of the source, which makes the\
                          \ table a clone. The source can then be in any pool, and\
                          \ its Table must list this namespace in `allowClonesTo`.\
                          \ Not allowed with `backupName` or `importARN`, or in `restoreInPlace`."
                        maxLength: 63
                        minLength: 1
                        type: "string"
                      tableName:
                        description: "The DynamoDB name of a table in the same pool\
                          \ that has point-in-time recovery, or had it when it was\
                          \ deleted."
                        maxLength: 255
                        minLength: 3
                        type: "string"
                      tableRef:
                        description: "A Table resource in the same namespace that\
                          \ has point-in-time recovery."
                        properties:
                          name:
                            description: "The name of the referenced object in the\
                              \ same namespace."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      time:
                        description: "The point in time to restore to, in RFC 3339\
                          \ format. Allowed only with `tableRef` or `tableName`. `restoreInPlace`\
                          \ then requires it, and `restoreFrom` defaults to the latest\
                          \ recovery point."
                        type: "string"
                    type: "object"
                  progressPercent:
                    description: "The progress of the restore and of its indexes,\
                      \ from 0 to 100 percent."
                    format: "int32"
                    type: "integer"
                  replacedBackupARN:
                    description: "The ARN of the system backup that holds the replaced\
                      \ items. To undo the restore, restore this backup in place."
                    type: "string"
                  switchDateTime:
                    description: "The time at which the restored items replaced the\
                      \ previous ones, in RFC 3339 format."
                    format: "date-time"
                    type: "string"
                  tableID:
                    description: "The `tableID` that the request specified."
                    type: "string"
                type: "object"
              restoreSummary:
                description: "The source and the progress of the restore that created\
                  \ the table."
                properties:
                  estimate:
                    description: "The rate and the remaining time of the restore.\
                      \ Present once it has made some progress."
                    properties:
                      itemsPerSecond:
                        description: "The mean number of items per second since the\
                          \ job began."
                        format: "int64"
                        type: "integer"
                      secondsLeft:
                        description: "The time that the job still needs at its mean\
                          \ rate, in seconds."
                        format: "int64"
                        type: "integer"
                    type: "object"
                  progressPercent:
                    description: "The progress of the restore and of its indexes,\
                      \ from 0 to 100 percent."
                    format: "int32"
                    type: "integer"
                  restoreDateTime:
                    description: "The recovery point to which the table was restored,\
                      \ in RFC 3339 format."
                    format: "date-time"
                    type: "string"
                  restoreInProgress:
                    description: "True while the restore is in progress."
                    type: "boolean"
                  sourceBackupARN:
                    description: "The ARN of the source backup."
                    type: "string"
                  sourceTableARN:
                    description: "The ARN of the source table."
                    type: "string"
                type: "object"
              restoredFrom:
                description: "The `spec.restoreFrom` with which the table was created."
                properties:
                  backupARN:
                    description: "The ARN of a backup in the table's pool."
                    maxLength: 1024
                    minLength: 37
                    type: "string"
                  backupName:
                    description: "The name of a backup in the table's pool, as in\
                      \ the DynamoDB API. If several backups have this name, the newest\
                      \ available one is used, preferring those of a table with the\
                      \ same name."
                    maxLength: 255
                    minLength: 3
                    type: "string"
                  backupRef:
                    description: "A Backup resource in the same namespace. The restore\
                      \ waits until the backup is available."
                    properties:
                      name:
                        description: "The name of the referenced object in the same\
                          \ namespace."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                  importARN:
                    description: "The ARN of an import. It is set when a client calls\
                      \ ImportTable. Not allowed in `restoreInPlace`."
                    maxLength: 1024
                    minLength: 37
                    type: "string"
                  namespace:
                    description: "The namespace of the source, which makes the table\
                      \ a clone. The source can then be in any pool, and its Table\
                      \ must list this namespace in `allowClonesTo`. Not allowed with\
                      \ `backupName` or `importARN`, or in `restoreInPlace`."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                  tableName:
                    description: "The DynamoDB name of a table in the same pool that\
                      \ has point-in-time recovery, or had it when it was deleted."
                    maxLength: 255
                    minLength: 3
                    type: "string"
                  tableRef:
                    description: "A Table resource in the same namespace that has\
                      \ point-in-time recovery."
                    properties:
                      name:
                        description: "The name of the referenced object in the same\
                          \ namespace."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                  time:
                    description: "The point in time to restore to, in RFC 3339 format.\
                      \ Allowed only with `tableRef` or `tableName`. `restoreInPlace`\
                      \ then requires it, and `restoreFrom` defaults to the latest\
                      \ recovery point."
                    type: "string"
                type: "object"
              streamSinks:
                description: "The state of each stream sink."
                items:
                  properties:
                    lastFailure:
                      description: "The reason why deliveries fail. Absent if no failure\
                        \ is known."
                      type: "string"
                    name:
                      description: "The name of the sink."
                      type: "string"
                    oldestSeconds:
                      description: "The age of the oldest undelivered change, in seconds.\
                        \ Refreshed periodically."
                      format: "int64"
                      type: "integer"
                    secretNames:
                      description: "The Secrets that the sink uses. Absent if it uses\
                        \ none."
                      items:
                        type: "string"
                      type: "array"
                    snapshot:
                      description: "The progress of the initial snapshot. Absent for\
                        \ a sink without one."
                      properties:
                        completed:
                          description: "True once all existing items have been sent."
                          type: "boolean"
                        percent:
                          description: "The estimated percentage of the table that\
                            \ has been read, from 0 to 100."
                          format: "int32"
                          type: "integer"
                      type: "object"
                    status:
                      description: "The state of the sink: `STARTING` until the pool\
                        \ captures every change for it, and then `ACTIVE`."
                      type: "string"
                  required:
                  - "name"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              tableID:
                description: "The unique ID of the table. It changes when the table\
                  \ is recreated or restored in place."
                type: "string"
              tableSizeBytes:
                description: "The size of the table, in bytes. Refreshed periodically."
                format: "int64"
                type: "integer"
              tableStatus:
                description: "The state of the table: `CREATING`, `UPDATING`, `DELETING`\
                  \ or `ACTIVE`."
                type: "string"
              tenant:
                description: "The quotas and the usage of the namespace, if it is\
                  \ a tenant of a shared pool."
                properties:
                  readCapacityUnitsQuota:
                    description: "The read capacity units that it may consume per\
                      \ second. Absent without a quota."
                    format: "int64"
                    type: "integer"
                  storageBytes:
                    description: "The bytes of its tables, indexes, streams and sinks,\
                      \ rounded down to two digits."
                    format: "int64"
                    type: "integer"
                  storageBytesQuota:
                    description: "The most bytes that it may store. Absent without\
                      \ a quota."
                    format: "int64"
                    type: "integer"
                  tables:
                    description: "The number of the namespace's tables."
                    format: "int64"
                    type: "integer"
                  tablesQuota:
                    description: "The most tables that it may have. Absent without\
                      \ a quota."
                    format: "int64"
                    type: "integer"
                  writeCapacityUnitsQuota:
                    description: "The write capacity units that it may consume per\
                      \ second. Absent without a quota."
                    format: "int64"
                    type: "integer"
                type: "object"
              timeToLive:
                description: "The state of time to live (TTL)."
                properties:
                  attributeName:
                    description: "The attribute that holds the expiry time. Absent\
                      \ if TTL is disabled."
                    type: "string"
                  deletedItems:
                    description: "The number of expired items that have been deleted\
                      \ since the table was created."
                    format: "int64"
                    type: "integer"
                  lagSeconds:
                    description: "The number of seconds since the oldest item that\
                      \ awaits deletion expired. It is 0 if there is none."
                    format: "int64"
                    type: "integer"
                  lastSweepTime:
                    description: "The time at which expired items were last deleted,\
                      \ in RFC 3339 format. Absent if none have been deleted."
                    type: "string"
                  status:
                    description: "The state of TTL: `ENABLING`, `ENABLED`, `DISABLING`\
                      \ or `DISABLED`."
                    type: "string"
                type: "object"
              vectorIndexesDescriptions:
                description: "The state of each vector index."
                items:
                  properties:
                    backfillPercent:
                      description: "The percentage of the table that the backfill\
                        \ has read, from 0 to 100. Present only during the backfill."
                      format: "int32"
                      type: "integer"
                    backfilling:
                      description: "True while the index is being backfilled from\
                        \ the table's existing items."
                      type: "boolean"
                    dimensions:
                      description: "The number of dimensions of each vector."
                      format: "int64"
                      type: "integer"
                    distanceFunction:
                      description: "The distance function: `COSINE`, `EUCLIDEAN` or\
                        \ `DOT_PRODUCT`."
                      enum:
                      - "COSINE"
                      - "DOT_PRODUCT"
                      - "EUCLIDEAN"
                      type: "string"
                    indexARN:
                      description: "The ARN of the index."
                      type: "string"
                    indexName:
                      description: "The name of the index."
                      type: "string"
                    indexSizeBytes:
                      description: "The size of the index, in bytes."
                      format: "int64"
                      type: "integer"
                    indexStatus:
                      description: "The state of the index: `CREATING`, `DELETING`\
                        \ or `ACTIVE`."
                      type: "string"
                    itemCount:
                      description: "The number of items in the index."
                      format: "int64"
                      type: "integer"
                    projection:
                      description: "The attributes that are copied into the index\
                        \ in addition to the keys and the search schema."
                      properties:
                        nonKeyAttributes:
                          description: "Up to 20 non-key attributes to copy into the\
                            \ index. Required with `INCLUDE`, and not allowed with\
                            \ other projection types."
                          items:
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          maxItems: 20
                          type: "array"
                        projectionType:
                          description: "Selects the attributes in the index: `ALL`,\
                            \ `KEYS_ONLY`, or `INCLUDE` for the keys and `nonKeyAttributes`."
                          enum:
                          - "ALL"
                          - "INCLUDE"
                          - "KEYS_ONLY"
                          type: "string"
                      type: "object"
                    searchSchema:
                      description: "The attributes that search conditions can use."
                      items:
                        properties:
                          attributeName:
                            description: "The name of an attribute in `attributeDefinitions`."
                            maxLength: 255
                            minLength: 1
                            type: "string"
                          searchSchemaElementType:
                            description: "The role of the attribute. `HASH` partitions\
                              \ the index, and each search must specify one value.\
                              \ `INLINE_FILTER` lets searches filter on the attribute."
                            enum:
                            - "HASH"
                            - "INLINE_FILTER"
                            type: "string"
                        required:
                        - "attributeName"
                        - "searchSchemaElementType"
                        type: "object"
                      type: "array"
                    vectorAttribute:
                      description: "The attribute that holds an item's vector."
                      properties:
                        attributeName:
                          description: "The name of the attribute, whose value is\
                            \ a list of numbers. It must not be in `attributeDefinitions`."
                          maxLength: 255
                          minLength: 1
                          type: "string"
                      required:
                      - "attributeName"
                      type: "object"
                  required:
                  - "indexName"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "indexName"
                x-kubernetes-list-type: "map"
              warmThroughputDescription:
                description: "Exists for compatibility with ACK and is never set."
                properties:
                  readUnitsPerSecond:
                    description: "The warm read units per second. Never set."
                    format: "int64"
                    type: "integer"
                  status:
                    description: "The state of the warm throughput. Never set."
                    type: "string"
                  writeUnitsPerSecond:
                    description: "The warm write units per second. Never set."
                    format: "int64"
                    type: "integer"
                type: "object"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - fieldPath: ".spec.streamSinks"
          message: "the names of the resource and of a sink with function must have\
            \ at most 244 characters together, because they form the name of a Secret"
          rule: "!has(self.spec.streamSinks) || self.spec.streamSinks.all(s, !has(s.__function__)\
            \ || size(self.metadata.name) + size(s.name) <= 244)"
        - fieldPath: ".spec.migration"
          message: "migration cannot be removed before the cutover, because the table\
            \ may be incomplete. Set primary to Target and wait for the phase CutOver.\
            \ To abort the migration, delete the Table"
          rule: "has(self.spec.migration) || !has(oldSelf.spec.migration) || !has(oldSelf.status)\
            \ || !has(oldSelf.status.migration) || has(oldSelf.status) && has(oldSelf.status.migration)\
            \ && has(oldSelf.status.migration.phase) && oldSelf.status.migration.phase\
            \ == 'CutOver' && has(oldSelf.spec.migration.primary) && oldSelf.spec.migration.primary\
            \ == 'Target' || has(oldSelf.status.migration.problem) && has(oldSelf.status.migration.problem.reason)\
            \ && oldSelf.status.migration.problem.reason == 'RecoveryNeedsDecision'"
        - fieldPath: ".spec.migration.primary"
          message: "a rollback requires reverseReplication, because the source would\
            \ otherwise lack the writes since the cutover"
          rule: "!has(self.spec.migration) || !has(oldSelf.spec.migration) || !(has(oldSelf.status)\
            \ && has(oldSelf.status.migration) && has(oldSelf.status.migration.phase)\
            \ && oldSelf.status.migration.phase == 'CutOver' && has(oldSelf.spec.migration.primary)\
            \ && oldSelf.spec.migration.primary == 'Target') || has(self.spec.migration.primary)\
            \ && self.spec.migration.primary == 'Target' || has(oldSelf.spec.migration.reverseReplication)\
            \ && oldSelf.spec.migration.reverseReplication && has(self.spec.migration.reverseReplication)\
            \ && self.spec.migration.reverseReplication"
        - fieldPath: ".spec.migration.reverseReplication"
          message: "reverseReplication cannot be enabled after the cutover, because\
            \ the writes since then were not captured"
          rule: "!has(self.spec.migration) || !has(oldSelf.spec.migration) || !(has(oldSelf.status)\
            \ && has(oldSelf.status.migration) && has(oldSelf.status.migration.phase)\
            \ && oldSelf.status.migration.phase == 'CutOver' && has(oldSelf.spec.migration.primary)\
            \ && oldSelf.spec.migration.primary == 'Target') || has(oldSelf.spec.migration.reverseReplication)\
            \ && oldSelf.spec.migration.reverseReplication || !(has(self.spec.migration.reverseReplication)\
            \ && self.spec.migration.reverseReplication)"
    served: true
    storage: true
    subresources:
      status: {}
