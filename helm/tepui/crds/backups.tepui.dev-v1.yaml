# Generated from the Java model by 'make crds'. Do not edit.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "backups.tepui.dev"
spec:
  group: "tepui.dev"
  names:
    kind: "Backup"
    categories:
    - "tepui"
    plural: "backups"
    singular: "backup"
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
    - jsonPath: ".status.backupStatus"
      name: "STATUS"
      priority: 0
      type: "string"
    - jsonPath: ".status.itemCount"
      name: "ITEMS"
      priority: 0
      type: "integer"
    - jsonPath: ".status.backupSizeBytes"
      name: "SIZE"
      priority: 0
      type: "integer"
    - jsonPath: ".status.backupDateTime"
      name: "MOMENT"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A Backup is an on-demand backup of a table in the object store\
          \ of its pool. It outlives the table. After you delete the resource, the\
          \ pool keeps the backup for the undo period, and applying the resource again\
          \ brings it back. The annotation `tepui.dev/deletion-policy` changes that:\
          \ `delete` deletes the backup permanently, and `retain` leaves it available."
        properties:
          spec:
            description: "The table to back up, and the name of the backup. All fields\
              \ are immutable."
            properties:
              backupName:
                description: "The name of the backup in the DynamoDB API: 3 to 255\
                  \ letters, digits, underscores, hyphens and dots. It does not have\
                  \ to be unique. Immutable."
                maxLength: 255
                type: "string"
                x-kubernetes-validations:
                - message: "Invalid backup name. Backup names must be between 3 and\
                    \ 255 characters long, and may contain only the characters a-z,\
                    \ A-Z, 0-9, '_', '-', and '.'"
                  rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                - message: "backupName is immutable: a backup cannot be renamed. Create\
                    \ a new Backup instead"
                  rule: "self == oldSelf"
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
              tableName:
                description: "The name of the table to back up, as in the DynamoDB\
                  \ API (`spec.tableName` of its Table). Immutable."
                maxLength: 255
                type: "string"
                x-kubernetes-validations:
                - message: "Invalid table/index name.  Table/index names must be between\
                    \ 3 and 255 characters long, and may contain only the characters\
                    \ a-z, A-Z, 0-9, '_', '-', and '.'"
                  rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                - message: "tableName is immutable: a backup belongs to one table.\
                    \ Create a new Backup instead"
                  rule: "self == oldSelf"
            required:
            - "backupName"
            - "tableName"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".poolRef"
              message: "poolRef is immutable: a backup belongs to one table. Create\
                \ a new Backup instead"
              rule: "has(self.poolRef) && has(oldSelf.poolRef) ? self.poolRef == oldSelf.poolRef\
                \ : (!has(self.poolRef) || self.poolRef.name == 'default' && !has(self.poolRef.__namespace__))\
                \ && (!has(oldSelf.poolRef) || oldSelf.poolRef.name == 'default' &&\
                \ !has(oldSelf.poolRef.__namespace__))"
          status:
            default:
              observedGeneration: -1
            description: "The observed state of the Backup. Only the operator writes\
              \ it."
            properties:
              ackResourceMetadata:
                description: "The identity of the backup, in the format of AWS Controllers\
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
              backupCreationDateTime:
                description: "The time at which the backup was requested, in RFC 3339\
                  \ format."
                format: "date-time"
                type: "string"
              backupDateTime:
                description: "The recovery point of the backup, in RFC 3339 format.\
                  \ The backup contains all changes before this time and none after\
                  \ it."
                format: "date-time"
                type: "string"
              backupExpiryDateTime:
                description: "The time at which the backup is deleted automatically,\
                  \ in RFC 3339 format. Absent if it does not expire."
                format: "date-time"
                type: "string"
              backupSizeBytes:
                description: "The total size of the items in the backup, in bytes.\
                  \ Absent until the backup is available."
                format: "int64"
                type: "integer"
              backupStatus:
                description: "The state of the backup: `CREATING`, `AVAILABLE`, `DAMAGED`,\
                  \ `FAILED` or `DELETED`."
                type: "string"
              backupType:
                description: "The type of the backup, as in DynamoDB: `USER` for an\
                  \ on-demand backup. The `SYSTEM` backups that a pool creates automatically\
                  \ have no Backup resource."
                type: "string"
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
              itemCount:
                description: "The number of items in the backup. Absent until the\
                  \ backup is available."
                format: "int64"
                type: "integer"
              lastHandledReconcileAt:
                description: "The value of the annotation `tepui.dev/reconcile-requested-at`\
                  \ that the operator handled last."
                type: "string"
              observedGeneration:
                description: "The `metadata.generation` that this status describes.\
                  \ It is -1 until the first reconciliation."
                format: "int64"
                type: "integer"
              pool:
                description: "The name of the StoragePool that manages the backup."
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
