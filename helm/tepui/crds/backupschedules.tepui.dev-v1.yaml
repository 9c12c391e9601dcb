# Generated from the Java model by 'make crds'. Do not edit.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "backupschedules.tepui.dev"
spec:
  group: "tepui.dev"
  names:
    kind: "BackupSchedule"
    categories:
    - "tepui"
    plural: "backupschedules"
    singular: "backupschedule"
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
    - jsonPath: ".spec.schedule"
      name: "SCHEDULE"
      priority: 0
      type: "string"
    - jsonPath: ".spec.suspend"
      name: "SUSPENDED"
      priority: 0
      type: "boolean"
    - jsonPath: ".status.lastBackupDateTime"
      name: "LAST"
      priority: 0
      type: "date"
    - jsonPath: ".status.lastVerifiedDateTime"
      name: "VERIFIED"
      priority: 0
      type: "date"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A BackupSchedule creates Backups of a table on a cron schedule,\
          \ and deletes them according to its retention policy. Deleting the schedule\
          \ deletes no backups."
        properties:
          spec:
            description: "The table to back up, the schedule and the retention policy."
            properties:
              keep:
                description: "The retention policy. A backup is deleted when it exceeds\
                  \ either limit. The newest available backup is always kept, and\
                  \ with `verify` so is the newest verified one. By default, backups\
                  \ are kept indefinitely."
                properties:
                  count:
                    description: "The number of most recent backups to keep. Defaults\
                      \ to no limit."
                    format: "int32"
                    minimum: 1.0
                    type: "integer"
                  days:
                    description: "The number of days to keep each backup. Defaults\
                      \ to no limit."
                    format: "int32"
                    minimum: 1.0
                    type: "integer"
                type: "object"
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
              schedule:
                description: "A cron expression with five fields: minute, hour, day\
                  \ of month, month and day of week. For example, `30 2 * * *` creates\
                  \ a backup every day at 02:30."
                maxLength: 256
                type: "string"
                x-kubernetes-validations:
                - message: "schedule must be a cron expression with five fields (minute,\
                    \ hour, day of month, month, day of week), such as 30 2 * * *"
                  rule: "self.matches('^(\\\\*|[0-9A-Za-z]+(-[0-9A-Za-z]+)?)(/[0-9]+)?(,(\\\
                    \\*|[0-9A-Za-z]+(-[0-9A-Za-z]+)?)(/[0-9]+)?)*( +(\\\\*|[0-9A-Za-z]+(-[0-9A-Za-z]+)?)(/[0-9]+)?(,(\\\
                    \\*|[0-9A-Za-z]+(-[0-9A-Za-z]+)?)(/[0-9]+)?)*){4}$')"
              suspend:
                description: "If true, the schedule creates no new backups and deletes\
                  \ no existing ones. Defaults to false."
                type: "boolean"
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
                - message: "tableName is immutable: the existing backups belong to\
                    \ one table. Create a new BackupSchedule instead"
                  rule: "self == oldSelf"
              timeZone:
                description: "The IANA time zone of `schedule`, such as `Europe/Berlin`.\
                  \ Defaults to UTC."
                maxLength: 64
                minLength: 1
                type: "string"
              verify:
                description: "If true, the operator verifies each new backup. It restores\
                  \ the backup into the temporary table `<schedule>-proof`, compares\
                  \ the item count and deletes that table. This needs as much disk\
                  \ space as the source table. Defaults to false."
                type: "boolean"
            required:
            - "schedule"
            - "tableName"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".poolRef"
              message: "poolRef is immutable: the existing backups belong to one table.\
                \ Create a new BackupSchedule instead"
              rule: "has(self.poolRef) && has(oldSelf.poolRef) ? self.poolRef == oldSelf.poolRef\
                \ : (!has(self.poolRef) || self.poolRef.name == 'default' && !has(self.poolRef.__namespace__))\
                \ && (!has(oldSelf.poolRef) || oldSelf.poolRef.name == 'default' &&\
                \ !has(oldSelf.poolRef.__namespace__))"
          status:
            default:
              observedGeneration: -1
            description: "The observed state of the BackupSchedule. Only the operator\
              \ writes it."
            properties:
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
              lastBackup:
                description: "The name of this schedule's newest available Backup."
                type: "string"
              lastBackupDateTime:
                description: "The recovery point of `lastBackup`, in RFC 3339 format."
                format: "date-time"
                type: "string"
              lastHandledReconcileAt:
                description: "The value of the annotation `tepui.dev/reconcile-requested-at`\
                  \ that the operator handled last."
                type: "string"
              lastProofBackup:
                description: "The name of the newest Backup whose verification has\
                  \ finished, whether it passed or failed."
                type: "string"
              lastScheduleDateTime:
                description: "The most recent scheduled time for which a Backup was\
                  \ created, in RFC 3339 format."
                format: "date-time"
                type: "string"
              lastVerifiedBackup:
                description: "The name of the newest Backup that passed verification."
                type: "string"
              lastVerifiedDateTime:
                description: "The time at which `lastVerifiedBackup` was verified,\
                  \ in RFC 3339 format."
                format: "date-time"
                type: "string"
              lastVerifiedRestoreSeconds:
                description: "The time that the restore of `lastVerifiedBackup` took,\
                  \ in seconds."
                format: "int64"
                type: "integer"
              nextScheduleDateTime:
                description: "The time at which the next backup is due, in RFC 3339\
                  \ format. Absent while the schedule is suspended or invalid."
                format: "date-time"
                type: "string"
              observedGeneration:
                description: "The `metadata.generation` that this status describes.\
                  \ It is -1 until the first reconciliation."
                format: "int64"
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "The name of a BackupSchedule must have at most 63 characters"
          rule: "size(self.metadata.name) <= 63"
    served: true
    storage: true
    subresources:
      status: {}
