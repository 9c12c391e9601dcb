# Generated from the Java model by 'make crds'. Do not edit.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "globaltables.tepui.dev"
spec:
  group: "tepui.dev"
  names:
    kind: "GlobalTable"
    categories:
    - "tepui"
    plural: "globaltables"
    singular: "globaltable"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "READY"
      priority: 0
      type: "string"
    - jsonPath: ".spec.globalTableName"
      name: "TABLE"
      priority: 0
      type: "string"
    - jsonPath: ".status.globalTableStatus"
      name: "STATUS"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A GlobalTable lists the regions to which a Table is replicated.\
          \ It is an alternative to the Table's `spec.tableReplicas`, for compatibility\
          \ with AWS Controllers for Kubernetes (ACK). Deleting it deletes no data\
          \ and leaves the regions unchanged."
        properties:
          spec:
            description: "The table to replicate, and its regions."
            properties:
              globalTableName:
                description: "The `spec.tableName` of a Table in the same namespace.\
                  \ Immutable."
                maxLength: 255
                type: "string"
                x-kubernetes-validations:
                - message: "Invalid table/index name.  Table/index names must be between\
                    \ 3 and 255 characters long, and may contain only the characters\
                    \ a-z, A-Z, 0-9, '_', '-', and '.'"
                  rule: "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')"
                - message: "globalTableName is immutable. Create a new GlobalTable\
                    \ instead"
                  rule: "self == oldSelf"
              replicationGroup:
                description: "The regions that have a replica of the table. They apply\
                  \ as if the Table listed them in `tableReplicas`. If the Table sets\
                  \ that field itself, it takes precedence and the condition `Stalled`\
                  \ reports the conflict. This field is unrelated to the replication\
                  \ groups of a pool."
                items:
                  properties:
                    regionName:
                      description: "The name of a region, as in `spec.peers` of the\
                        \ StoragePool. The pool's own region is ignored."
                      type: "string"
                  required:
                  - "regionName"
                  type: "object"
                maxItems: 50
                type: "array"
                x-kubernetes-list-map-keys:
                - "regionName"
                x-kubernetes-list-type: "map"
            required:
            - "globalTableName"
            - "replicationGroup"
            type: "object"
          status:
            default:
              observedGeneration: -1
            description: "The observed state of the GlobalTable. Only the operator\
              \ writes it."
            properties:
              ackResourceMetadata:
                description: "The identity of the global table, in the format of AWS\
                  \ Controllers for Kubernetes (ACK)."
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
              creationDateTime:
                description: "The time at which this resource was created, in RFC\
                  \ 3339 format."
                format: "date-time"
                type: "string"
              globalTableStatus:
                description: "The state of the global table: `CREATING`, `ACTIVE`\
                  \ or `UPDATING`."
                type: "string"
              lastHandledReconcileAt:
                description: "The value of the annotation `tepui.dev/reconcile-requested-at`\
                  \ that the operator handled last."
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
    served: true
    storage: true
    subresources:
      status: {}
