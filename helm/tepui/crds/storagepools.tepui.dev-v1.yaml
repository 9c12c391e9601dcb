# Generated from the Java model by 'make crds'. Do not edit.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "storagepools.tepui.dev"
spec:
  group: "tepui.dev"
  names:
    kind: "StoragePool"
    categories:
    - "tepui"
    plural: "storagepools"
    shortNames:
    - "spool"
    singular: "storagepool"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.access.authentication"
      name: "LOGIN"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "READY"
      priority: 0
      type: "string"
    - jsonPath: ".status.zoneNames"
      name: "ZONES"
      priority: 0
      type: "string"
    - jsonPath: ".status.members"
      name: "MEMBERS"
      priority: 0
      type: "integer"
    - jsonPath: ".status.groupsWithLeader"
      name: "GROUPS"
      priority: 0
      type: "integer"
    - jsonPath: ".status.storage.size"
      name: "VOLUME"
      priority: 0
      type: "string"
    - jsonPath: ".status.endpoint"
      name: "ENDPOINT"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"HighlyAvailable\")].status"
      name: "HA"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "AGE"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A StoragePool is a set of storage nodes, its members, that serves\
          \ the tables of a namespace behind one DynamoDB endpoint. If you apply a\
          \ Table without creating a pool, the operator creates one named `default`."
        properties:
          spec:
            description: "The desired state of the pool. `replicationGroups` and `region`\
              \ are immutable after the pool has bootstrapped, which is when `status.poolID`\
              \ appears."
            properties:
              accelerator:
                description: "Serves DynamoDB Accelerator (DAX) clients on port 8111,\
                  \ and with TLS on port 9111. Disabled by default. Enabling or disabling\
                  \ it causes a rolling restart."
                properties:
                  cache:
                    description: "Serves the eventually consistent reads of DAX clients\
                      \ from the members' memory. Defaults to no cache. A change causes\
                      \ a rolling restart."
                    properties:
                      enabled:
                        default: true
                        description: "Controls whether the members cache responses.\
                          \ Defaults to true if `cache` is present."
                        type: "boolean"
                      maxStalenessMillis:
                        default: 1000
                        description: "The time within which every write is visible\
                          \ to DAX clients, from 100 to 300000 milliseconds. Defaults\
                          \ to 1000."
                        format: "int64"
                        maximum: 300000.0
                        minimum: 100.0
                        type: "integer"
                    type: "object"
                  enabled:
                    default: true
                    description: "Controls whether the members serve DAX clients.\
                      \ Defaults to true if `accelerator` is present. A change causes\
                      \ a rolling restart."
                    type: "boolean"
                type: "object"
              allowedMigrationSources:
                description: "The DynamoDB tables that migrations may access with\
                  \ the members' AWS identity, as `region/table`. A final `*` matches\
                  \ any rest. Migrations with their own Secret are not restricted.\
                  \ Defaults to none. A change causes a rolling restart."
                items:
                  maxLength: 320
                  type: "string"
                  x-kubernetes-validations:
                  - message: "an allowed migration source must be region/table, region/prefix*\
                      \ or *"
                    rule: "self.matches('^([*]|[a-z0-9-]+/([A-Za-z0-9_.-]+|[A-Za-z0-9_.-]*[*]))$')"
                maxItems: 100
                type: "array"
              audit:
                description: "Controls the audit log. `Tables` logs table-level requests\
                  \ and all denied requests. `Items` also logs item requests, which\
                  \ slows the members down. `None` disables the audit log. Defaults\
                  \ to `Tables`. A change causes a rolling restart."
                enum:
                - "None"
                - "Tables"
                - "Items"
                type: "string"
              authentication:
                description: "Controls client authentication and authorization. `Required`\
                  \ rejects unauthenticated and unauthorized requests. `Observe` allows\
                  \ them and lists the clients in `status.access.refused`. `None`\
                  \ disables all checks. Defaults to `Required`, unless the chart\
                  \ value `authentication` sets another mode for new pools. If you\
                  \ remove the field, the pool keeps its mode. A change needs no restart.\
                  \ It normally takes effect within a minute, and within two if the\
                  \ operator cannot annotate the pods."
                enum:
                - "None"
                - "Observe"
                - "Required"
                type: "string"
              autoscaling:
                description: "Scales `cells` automatically with the load. Omit `cells`\
                  \ from the manifest when you use it, because the operator does not\
                  \ override a field that you apply. Only default pools have it by\
                  \ default."
                properties:
                  maxCells:
                    description: "The maximum number of cells. Must be at least `minCells`."
                    format: "int32"
                    maximum: 64.0
                    minimum: 1.0
                    type: "integer"
                  minCells:
                    description: "The minimum number of cells."
                    format: "int32"
                    maximum: 64.0
                    minimum: 1.0
                    type: "integer"
                  selfManaged:
                    description: "Makes the pool safe to leave alone, as a default\
                      \ pool is. It adds a cell as soon as its data needs one, needs\
                      \ no CPU limit, keeps the `cells` that you set with `kubectl\
                      \ scale`, and puts repairs and upgrades before new members that\
                      \ cannot start. Defaults to false."
                    type: "boolean"
                  zones:
                    description: "Gives a pool of one member three zones as soon as\
                      \ the cluster has three nodes. The operator removes this field\
                      \ afterwards. Requires `selfManaged`."
                    format: "int64"
                    maximum: 3.0
                    minimum: 3.0
                    type: "integer"
                required:
                - "maxCells"
                - "minCells"
                type: "object"
                x-kubernetes-validations:
                - message: "minCells must be less than or equal to maxCells"
                  rule: "self.minCells <= self.maxCells"
                - message: "zones requires selfManaged"
                  rule: "!has(self.zones) || has(self.selfManaged) && self.selfManaged"
              cells:
                default: 1
                description: "The number of members in each zone, from 1 to 64. When\
                  \ it changes, the pool rebalances its replication groups and keeps\
                  \ serving. Removed members stop after their groups have moved. `kubectl\
                  \ scale` sets this field. Defaults to 1."
                format: "int32"
                maximum: 64.0
                minimum: 1.0
                type: "integer"
              egress:
                description: "The proxy and the private CAs of all HTTP connections\
                  \ to object stores, key services, sinks, migration sources and trace\
                  \ collectors. Defaults to the chart value `egress`, which this field\
                  \ replaces as a whole. A change causes a rolling restart."
                properties:
                  caBundleRef:
                    description: "A ConfigMap with PEM-encoded CA certificates that\
                      \ members trust in addition to the public CAs. Members reload\
                      \ it without a restart."
                    properties:
                      key:
                        default: "ca.crt"
                        description: "The key of the CA bundle in the ConfigMap. Defaults\
                          \ to `ca.crt`."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      name:
                        description: "The name of a ConfigMap in the pool's namespace."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                  noProxy:
                    description: "Further hosts that bypass the proxy: domains with\
                      \ their subdomains, IP addresses and CIDR blocks."
                    items:
                      maxLength: 253
                      type: "string"
                      x-kubernetes-validations:
                      - message: "an entry must be one domain, IP address or CIDR\
                          \ block, without a scheme or a port"
                        rule: "self.matches('^([*][.])?[A-Za-z0-9_.-]+$|^[0-9.]+/(3[0-2]|[12]?[0-9])$|^[0-9A-Fa-f]*:[0-9A-Fa-f:]+(/(12[0-8]|1[01][0-9]|[0-9]{1,2}))?$')"
                    maxItems: 100
                    type: "array"
                  proxy:
                    description: "The URL of an HTTP proxy, such as `http://proxy.example.com:3128`.\
                      \ Cluster addresses and private IP addresses bypass it. Defaults\
                      \ to direct connections."
                    maxLength: 512
                    type: "string"
                    x-kubernetes-validations:
                    - message: "proxy must be http://host:port, without credentials"
                      rule: "self.matches('^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:]+[]]):[0-9]{1,5}/?$')"
                type: "object"
              encryption:
                description: "Enables encryption at rest for the members' files and\
                  \ for backups. Disabled by default. Enabling it causes a rolling\
                  \ restart. It cannot be removed after the pool has bootstrapped."
                properties:
                  kms:
                    description: "Unwraps the keys in the Secret with AWS KMS. Cannot\
                      \ be combined with `vault`. A change causes a rolling restart."
                    properties:
                      credentialsSecretRef:
                        description: "A Secret with the keys `accessKeyId`, `secretAccessKey`\
                          \ and optionally `sessionToken`. Members reload it without\
                          \ a restart. If omitted, members use the IAM role of their\
                          \ ServiceAccount (IRSA) or environment variables such as\
                          \ `AWS_ACCESS_KEY_ID`."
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
                      endpoint:
                        description: "The URL of a KMS-compatible service, without\
                          \ a path. Defaults to the public AWS endpoint."
                        maxLength: 512
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be an http or https URL with only a host\
                            \ and an optional port: remove any credentials, path,\
                            \ query or fragment"
                          rule: "self.matches('^https?://[^/?#@\\\\s]+/?$')"
                      keyARN:
                        description: "The ARN of the KMS key or of its alias, such\
                          \ as `arn:aws:kms:eu-central-1:111122223333:alias/tepui`.\
                          \ Members call KMS in the region of the ARN, and need the\
                          \ permission `kms:Decrypt`."
                        maxLength: 2048
                        type: "string"
                        x-kubernetes-validations:
                        - message: "keyARN must be the ARN of a KMS key or alias,\
                            \ such as arn:aws:kms:eu-central-1:111122223333:alias/tepui"
                          rule: "self.matches('^arn:aws[a-z-]*:kms:[a-z0-9-]+:[0-9]+:(key|alias)/[A-Za-z0-9/_-]+$')"
                    required:
                    - "keyARN"
                    type: "object"
                  secretRef:
                    description: "The Secret with the pool's encryption keys. Each\
                      \ entry is named `key-<number>` and holds 32 random bytes in\
                      \ Base64, or such a key wrapped by `vault` or `kms`. The key\
                      \ with the highest number is the active one. To rotate keys\
                      \ without a restart, add an entry, and keep the old ones until\
                      \ the condition `EncryptedAtRest` reports that they are no longer\
                      \ needed. If you lose the keys, the data and all backups are\
                      \ unrecoverable."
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
                  vault:
                    description: "Unwraps the keys in the Secret with the transit\
                      \ engine of HashiCorp Vault or OpenBao. Cannot be combined with\
                      \ `kms`. A change causes a rolling restart."
                    properties:
                      address:
                        description: "The URL of Vault, without a path, such as `https://vault.vault.svc:8200`."
                        maxLength: 512
                        type: "string"
                        x-kubernetes-validations:
                        - message: "must be an http or https URL with only a host\
                            \ and an optional port: remove any credentials, path,\
                            \ query or fragment"
                          rule: "self.matches('^https?://[^/?#@\\\\s]+/?$')"
                      caBundleRef:
                        description: "A ConfigMap with the PEM-encoded CA certificates\
                          \ for verifying Vault's certificate. Defaults to the public\
                          \ CAs."
                        properties:
                          key:
                            default: "ca.crt"
                            description: "The key of the CA bundle in the ConfigMap.\
                              \ Defaults to `ca.crt`."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          name:
                            description: "The name of a ConfigMap in the pool's namespace."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      key:
                        description: "The name of the key in the transit engine."
                        maxLength: 200
                        type: "string"
                        x-kubernetes-validations:
                        - message: "key may contain only letters, digits, dots, hyphens\
                            \ and underscores, with single slashes between path segments"
                          rule: "self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')"
                      loginPath:
                        default: "kubernetes"
                        description: "The mount path of the auth method, which must\
                          \ be of type `kubernetes` or `jwt`. Defaults to `kubernetes`."
                        maxLength: 200
                        type: "string"
                        x-kubernetes-validations:
                        - message: "loginPath may contain only letters, digits, dots,\
                            \ hyphens and underscores, with single slashes between\
                            \ path segments"
                          rule: "self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')"
                      namespace:
                        description: "The Vault namespace. Omit it if your Vault does\
                          \ not use namespaces."
                        maxLength: 200
                        type: "string"
                        x-kubernetes-validations:
                        - message: "namespace may contain only letters, digits, dots,\
                            \ hyphens and underscores, with single slashes between\
                            \ path segments"
                          rule: "self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')"
                      role:
                        description: "The Vault role as which members authenticate,\
                          \ with a ServiceAccount token for the audience `vault`.\
                          \ The role must be allowed to decrypt with the key."
                        maxLength: 200
                        type: "string"
                        x-kubernetes-validations:
                        - message: "role may contain only letters, digits, dots, hyphens\
                            \ and underscores, with single slashes between path segments"
                          rule: "self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')"
                      transitPath:
                        default: "transit"
                        description: "The mount path of the transit engine. Defaults\
                          \ to `transit`."
                        maxLength: 200
                        type: "string"
                        x-kubernetes-validations:
                        - message: "transitPath may contain only letters, digits,\
                            \ dots, hyphens and underscores, with single slashes between\
                            \ path segments"
                          rule: "self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')"
                    required:
                    - "address"
                    - "key"
                    - "role"
                    type: "object"
                required:
                - "secretRef"
                type: "object"
                x-kubernetes-validations:
                - message: "vault and kms are mutually exclusive: remove one of them"
                  rule: "!has(self.vault) || !has(self.kms)"
              hibernated:
                default: false
                description: "If true, all members stop and the pool serves no requests.\
                  \ The volumes and their data are kept. Set it to false to resume.\
                  \ Defaults to false."
                type: "boolean"
              image:
                description: "The container image of the members. Defaults to the\
                  \ storage node image that the operator is configured with. A change\
                  \ causes a rolling restart."
                pattern: "^\\S+$"
                type: "string"
              imagePullPolicy:
                description: "The pull policy of the image: `Always`, `IfNotPresent`\
                  \ or `Never`. If omitted, the Kubernetes default applies."
                enum:
                - "Always"
                - "IfNotPresent"
                - "Never"
                type: "string"
              maintenanceWindows:
                description: "The weekly windows in which the operator may restart\
                  \ members for a change of the image, resources or configuration.\
                  \ Scaling does not wait for a window. If omitted or empty, members\
                  \ can be restarted at any time."
                items:
                  properties:
                    days:
                      description: "The days of the week on which the window opens,\
                        \ such as `Monday`. Defaults to every day."
                      items:
                        enum:
                        - "Monday"
                        - "Tuesday"
                        - "Wednesday"
                        - "Thursday"
                        - "Friday"
                        - "Saturday"
                        - "Sunday"
                        type: "string"
                      maxItems: 7
                      type: "array"
                      x-kubernetes-list-type: "set"
                    durationMinutes:
                      description: "The length of the window, in minutes. A restart\
                        \ in progress continues after the window closes."
                      format: "int64"
                      maximum: 10080.0
                      minimum: 1.0
                      type: "integer"
                    start:
                      description: "The time of day at which the window opens, as\
                        \ HH:MM, such as `02:30`."
                      pattern: "^([01][0-9]|2[0-3]):[0-5][0-9]$"
                      type: "string"
                    timeZone:
                      description: "The IANA time zone of `start`, such as `Europe/Berlin`.\
                        \ A window with an unknown time zone never opens. Defaults\
                        \ to UTC."
                      maxLength: 64
                      type: "string"
                  required:
                  - "durationMinutes"
                  - "start"
                  type: "object"
                maxItems: 32
                type: "array"
                x-kubernetes-list-type: "atomic"
              networkPolicy:
                description: "Controls the NetworkPolicy that admits only members\
                  \ to the replication port. A change needs no restart."
                properties:
                  enabled:
                    default: true
                    description: "Controls whether the operator creates the NetworkPolicy.\
                      \ If false, it deletes the policy, and you must restrict access\
                      \ to the replication port 8010 yourself. Defaults to true."
                    type: "boolean"
                type: "object"
              objectStore:
                description: "The object store that backups, point-in-time recovery\
                  \ (PITR), imports and exports require. A change causes a rolling\
                  \ restart, except in `recovery`. Existing backups are not moved\
                  \ to a new store."
                properties:
                  allowedLocations:
                    description: "The buckets (`bucket`) and folders (`bucket/folder`)\
                      \ that imports and exports may use. `*` is every bucket that\
                      \ the pool can access. Defaults to the folder `<namespace>.<pool>`\
                      \ below the bucket's `prefix`, or to that directory of a volume.\
                      \ The backup prefixes of all pools are always excluded. A change\
                      \ causes a rolling restart."
                    items:
                      maxLength: 512
                      type: "string"
                      x-kubernetes-validations:
                      - message: "an allowed location must be bucket, bucket/folder\
                          \ or *. Names may contain only letters, digits, dots, hyphens\
                          \ and underscores, and folders also equals signs"
                        rule: "self.matches('^([*]|[A-Za-z0-9][A-Za-z0-9_.-]*(/[A-Za-z0-9_=-][A-Za-z0-9_=.-]*)*/?)$')"
                    maxItems: 50
                    minItems: 1
                    type: "array"
                  archiveIntervalSeconds:
                    description: "The interval at which changes of tables with point-in-time\
                      \ recovery are archived, from 5 to 300 seconds. A shorter interval\
                      \ lowers the RPO and causes more object store requests. Defaults\
                      \ to 60. A change causes a rolling restart."
                    format: "int64"
                    maximum: 300.0
                    minimum: 5.0
                    type: "integer"
                  azure:
                    description: "Uses a container in Azure Blob Storage."
                    properties:
                      account:
                        description: "The name of the storage account. It must not\
                          \ have a hierarchical namespace."
                        pattern: "^[a-z0-9]{3,24}$"
                        type: "string"
                      container:
                        description: "The name of an existing container. Imports and\
                          \ exports name containers as buckets."
                        maxLength: 63
                        minLength: 3
                        pattern: "^[a-z0-9]+(-[a-z0-9]+)*$"
                        type: "string"
                      credentialsSecretRef:
                        description: "A Secret with the key `accountKey`. Members\
                          \ reload it without a restart. If omitted, members use the\
                          \ Microsoft Entra Workload ID of their ServiceAccount."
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
                      endpoint:
                        description: "The URL of the account's Blob service. Defaults\
                          \ to `https://<account>.blob.core.windows.net`."
                        maxLength: 512
                        type: "string"
                        x-kubernetes-validations:
                        - message: "endpoint must be an http or https URL without\
                            \ credentials or a query"
                          rule: "self.matches('^https?://[^/?#@\\\\s]+(/[a-z0-9]*)?$')"
                      prefix:
                        description: "The name prefix of the pool's backups. The pool's\
                          \ namespace and name are appended to it. Defaults to no\
                          \ prefix."
                        maxLength: 200
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "prefix must consist of path segments separated\
                            \ by single slashes. A segment may contain only letters,\
                            \ digits, dots, hyphens and underscores, and must not\
                            \ start with a dot"
                          rule: "self.matches('^[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*/?$')"
                    required:
                    - "account"
                    - "container"
                    type: "object"
                  gcs:
                    description: "Uses a bucket in Google Cloud Storage."
                    properties:
                      bucket:
                        description: "The name of an existing bucket, without `gs://`."
                        maxLength: 222
                        minLength: 3
                        pattern: "^[a-z0-9][a-z0-9_.-]*[a-z0-9]$"
                        type: "string"
                      credentialsSecretRef:
                        description: "A Secret whose key `key.json` is the key of\
                          \ a service account. Members reload it without a restart.\
                          \ If omitted, members use Workload Identity Federation for\
                          \ GKE."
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
                      endpoint:
                        description: "The URL of a regional or private endpoint. Defaults\
                          \ to `https://storage.googleapis.com`."
                        maxLength: 512
                        type: "string"
                        x-kubernetes-validations:
                        - message: "endpoint must be an http or https URL without\
                            \ credentials or a query"
                          rule: "self.matches('^https?://[^/?#@\\\\s]+(/[a-z0-9]*)?$')"
                      prefix:
                        description: "The name prefix of the pool's backups. The pool's\
                          \ namespace and name are appended to it. Defaults to no\
                          \ prefix."
                        maxLength: 200
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "prefix must consist of path segments separated\
                            \ by single slashes. A segment may contain only letters,\
                            \ digits, dots, hyphens and underscores, and must not\
                            \ start with a dot"
                          rule: "self.matches('^[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*/?$')"
                    required:
                    - "bucket"
                    type: "object"
                  recovery:
                    description: "Controls disaster recovery when the object store\
                      \ has the archives of a predecessor, which is an earlier pool\
                      \ with the same namespace and name. A change needs no restart."
                    properties:
                      lostPools:
                        description: "The IDs of pools that you declare dead. This\
                          \ pool takes over their backups without waiting until they\
                          \ stop writing to the object store. If the list contains\
                          \ this pool's own `status.poolID` and all volumes are empty,\
                          \ the pool is bootstrapped again."
                        items:
                          type: "string"
                        maxItems: 50
                        type: "array"
                      policy:
                        description: "Controls how the tables of a predecessor are\
                          \ created. `Hold` does not create them. `Restore` restores\
                          \ each from its latest recovery point. `Skip` creates them\
                          \ from their specs, without the predecessor's data. The\
                          \ annotation `tepui.dev/recovery-policy` overrides the policy\
                          \ for one Table. Defaults to `Hold`."
                        enum:
                        - "Hold"
                        - "Restore"
                        - "Skip"
                        type: "string"
                    type: "object"
                  s3:
                    description: "Uses a bucket in Amazon S3 or in an S3-compatible\
                      \ store. Set one of `s3`, `azure`, `gcs` and `volumeClaim`."
                    properties:
                      bucket:
                        description: "The name of an existing bucket."
                        maxLength: 63
                        minLength: 3
                        type: "string"
                        x-kubernetes-validations:
                        - message: "bucket must be a bucket name of 3 to 63 lower-case\
                            \ letters, digits, dots and hyphens, without s3:// or\
                            \ a path. Put the path in prefix"
                          rule: "self.matches('^[a-z0-9][a-z0-9.-]*[a-z0-9]$')"
                      caBundleRef:
                        description: "A ConfigMap with PEM-encoded CA certificates\
                          \ that members trust in addition to the public CAs. Members\
                          \ reload it without a restart."
                        properties:
                          key:
                            default: "ca.crt"
                            description: "The key of the CA bundle in the ConfigMap.\
                              \ Defaults to `ca.crt`."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          name:
                            description: "The name of a ConfigMap in the pool's namespace."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      credentialsSecretRef:
                        description: "A Secret with the keys `accessKeyId`, `secretAccessKey`\
                          \ and optionally `sessionToken`. Members reload it without\
                          \ a restart. If omitted, members use the IAM role of their\
                          \ ServiceAccount (IRSA) or environment variables such as\
                          \ `AWS_ACCESS_KEY_ID`."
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
                      endpoint:
                        description: "The URL of an S3-compatible store, such as `https://minio.storage.svc:9000`.\
                          \ Defaults to Amazon S3."
                        maxLength: 512
                        type: "string"
                        x-kubernetes-validations:
                        - message: "endpoint must be an http or https URL with only\
                            \ a host and an optional port, such as https://minio.storage.svc:9000"
                          rule: "self.matches('^https?://[^/?#@\\\\s]+/?$')"
                      pathStyle:
                        description: "Selects path-style (true) or virtual-hosted-style\
                          \ (false) addressing. Defaults to true if `endpoint` is\
                          \ set, and to false otherwise."
                        type: "boolean"
                      prefix:
                        description: "The key prefix of the pool's backups. The pool's\
                          \ namespace and name are appended to it. Defaults to no\
                          \ prefix."
                        maxLength: 200
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "prefix must consist of path segments separated\
                            \ by single slashes. A segment may contain only letters,\
                            \ digits, dots, hyphens and underscores, and must not\
                            \ start with a dot"
                          rule: "self.matches('^[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*/?$')"
                      region:
                        description: "The region of the bucket. Defaults to the pool's\
                          \ region."
                        maxLength: 64
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "region may contain only letters, digits and hyphens"
                          rule: "self.matches('^[A-Za-z0-9-]+$')"
                    required:
                    - "bucket"
                    type: "object"
                  volumeClaim:
                    description: "Uses a PersistentVolumeClaim that all members mount.\
                      \ If the pool has more than one member, its access mode must\
                      \ be `ReadWriteMany`."
                    properties:
                      claimName:
                        description: "The name of a PersistentVolumeClaim in the pool's\
                          \ namespace. The pods wait until it exists."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      prefix:
                        description: "The directory for backups in the volume. The\
                          \ pool's namespace and name are appended to it. Defaults\
                          \ to `backups`."
                        maxLength: 200
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "prefix must consist of path segments separated\
                            \ by single slashes. A segment may contain only letters,\
                            \ digits, dots, hyphens and underscores, and must not\
                            \ start with a dot"
                          rule: "self.matches('^[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*/?$')"
                    required:
                    - "claimName"
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - message: "objectStore must specify exactly one of s3 and volumeClaim,\
                    \ or else azure or gcs"
                  rule: "[has(self.s3), has(self.azure), has(self.gcs), has(self.volumeClaim)].exists_one(set,\
                    \ set)"
              otlpEndpoint:
                description: "The OTLP/HTTP endpoint of an OpenTelemetry collector,\
                  \ such as `http://collector.monitoring:4318`. It receives spans\
                  \ for the requests that clients have sampled. Defaults to no tracing.\
                  \ A change causes a rolling restart."
                pattern: "^https?://(([a-z0-9]([-a-z0-9]*[a-z0-9])?[.])*[a-z]([-a-z0-9]*[a-z0-9])?[.]?|((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9]))(:[0-9]{1,5})?(/[-a-zA-Z0-9._~/]*)?$"
                type: "string"
              peers:
                description: "The pools in other regions, usually in other clusters,\
                  \ with which this pool may replicate global tables. You can use\
                  \ the same list in all regions. Adding the first peer or removing\
                  \ the last one causes a rolling restart. Other changes need none."
                items:
                  properties:
                    caSecretRef:
                      description: "A Secret whose key `ca.crt` holds the peer's CA\
                        \ certificate, copied from the peer's ConfigMap `<pool>-region-ca`.\
                        \ You can create the Secret later. Changes to it take effect\
                        \ without a restart."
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
                    endpoint:
                      description: "The address of the peer's Service `<pool>-regions`,\
                        \ as `host:port`. You can omit it until the address is known.\
                        \ The peer is unreachable until then."
                      maxLength: 260
                      type: "string"
                      x-kubernetes-validations:
                      - message: "endpoint must be host:port without a scheme or a\
                          \ path, such as tepui.eu.example.com:8030"
                        rule: "self.matches('^([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?([.][A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*|\\\
                          \\[[0-9A-Fa-f:.]+\\\\]):([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$')"
                    region:
                      description: "The `spec.region` of the peer pool. An entry with\
                        \ this pool's own region is ignored."
                      maxLength: 32
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                  required:
                  - "caSecretRef"
                  - "region"
                  type: "object"
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "region"
                x-kubernetes-list-type: "map"
              podAnnotations:
                additionalProperties:
                  type: "string"
                description: "Additional annotations of the members' pods. A change\
                  \ causes a rolling restart."
                type: "object"
              podTemplate:
                description: "Customizes the members' pods. It has the structure of\
                  \ a Kubernetes pod template. A change causes a rolling restart."
                properties:
                  metadata:
                    description: "Additional labels and annotations of the pods. An\
                      \ annotation here overrides the same annotation in `spec.podAnnotations`."
                    properties:
                      annotations:
                        additionalProperties:
                          type: "string"
                        description: "Additional annotations. `tepui.dev/*` is reserved\
                          \ for the operator."
                        maxProperties: 64
                        type: "object"
                        x-kubernetes-validations:
                        - message: "The annotations tepui.dev/* are reserved for the\
                            \ operator. Remove them from the template"
                          rule: "self.all(key, !key.startsWith('tepui.dev/'))"
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: "string"
                        description: "Additional labels. `tepui.dev/*` and the `app.kubernetes.io/`\
                          \ labels `name`, `instance`, `component` and `managed-by`\
                          \ are reserved for the operator."
                        maxProperties: 64
                        type: "object"
                        x-kubernetes-validations:
                        - message: "The labels tepui.dev/* and app.kubernetes.io/name,\
                            \ instance, component and managed-by are reserved for\
                            \ the operator. Remove them from the template"
                          rule: "self.all(key, !key.startsWith('tepui.dev/') && !(key\
                            \ in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',\
                            \ 'app.kubernetes.io/component', 'app.kubernetes.io/managed-by']))"
                    type: "object"
                  spec:
                    description: "Settings of the pods. Each field has the same meaning\
                      \ as in a Kubernetes Pod. Set the image and the resources in\
                      \ the pool's `spec.image` and `spec.resources`."
                    properties:
                      affinity:
                        description: "Affinity rules of the pods. They apply in addition\
                          \ to the node affinity of the zone and to the operator's\
                          \ preference for placing members on different nodes."
                        properties:
                          nodeAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    preference:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                      type: "object"
                                    weight:
                                      format: "int64"
                                      type: "integer"
                                  type: "object"
                                type: "array"
                              requiredDuringSchedulingIgnoredDuringExecution:
                                properties:
                                  nodeSelectorTerms:
                                    items:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                      type: "object"
                                    type: "array"
                                type: "object"
                            type: "object"
                          podAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: "string"
                                                  operator:
                                                    type: "string"
                                                  values:
                                                    items:
                                                      type: "string"
                                                    type: "array"
                                                type: "object"
                                              type: "array"
                                            matchLabels:
                                              additionalProperties:
                                                type: "string"
                                              type: "object"
                                          type: "object"
                                        matchLabelKeys:
                                          items:
                                            type: "string"
                                          type: "array"
                                        mismatchLabelKeys:
                                          items:
                                            type: "string"
                                          type: "array"
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: "string"
                                                  operator:
                                                    type: "string"
                                                  values:
                                                    items:
                                                      type: "string"
                                                    type: "array"
                                                type: "object"
                                              type: "array"
                                            matchLabels:
                                              additionalProperties:
                                                type: "string"
                                              type: "object"
                                          type: "object"
                                        namespaces:
                                          items:
                                            type: "string"
                                          type: "array"
                                        topologyKey:
                                          type: "string"
                                      type: "object"
                                    weight:
                                      format: "int64"
                                      type: "integer"
                                  type: "object"
                                type: "array"
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    matchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    mismatchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    namespaces:
                                      items:
                                        type: "string"
                                      type: "array"
                                    topologyKey:
                                      type: "string"
                                  type: "object"
                                type: "array"
                            type: "object"
                          podAntiAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: "string"
                                                  operator:
                                                    type: "string"
                                                  values:
                                                    items:
                                                      type: "string"
                                                    type: "array"
                                                type: "object"
                                              type: "array"
                                            matchLabels:
                                              additionalProperties:
                                                type: "string"
                                              type: "object"
                                          type: "object"
                                        matchLabelKeys:
                                          items:
                                            type: "string"
                                          type: "array"
                                        mismatchLabelKeys:
                                          items:
                                            type: "string"
                                          type: "array"
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: "string"
                                                  operator:
                                                    type: "string"
                                                  values:
                                                    items:
                                                      type: "string"
                                                    type: "array"
                                                type: "object"
                                              type: "array"
                                            matchLabels:
                                              additionalProperties:
                                                type: "string"
                                              type: "object"
                                          type: "object"
                                        namespaces:
                                          items:
                                            type: "string"
                                          type: "array"
                                        topologyKey:
                                          type: "string"
                                      type: "object"
                                    weight:
                                      format: "int64"
                                      type: "integer"
                                  type: "object"
                                type: "array"
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    matchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    mismatchLabelKeys:
                                      items:
                                        type: "string"
                                      type: "array"
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: "string"
                                              operator:
                                                type: "string"
                                              values:
                                                items:
                                                  type: "string"
                                                type: "array"
                                            type: "object"
                                          type: "array"
                                        matchLabels:
                                          additionalProperties:
                                            type: "string"
                                          type: "object"
                                      type: "object"
                                    namespaces:
                                      items:
                                        type: "string"
                                      type: "array"
                                    topologyKey:
                                      type: "string"
                                  type: "object"
                                type: "array"
                            type: "object"
                        type: "object"
                      automountServiceAccountToken:
                        description: "Controls whether the pods mount the API token\
                          \ of their ServiceAccount. Defaults to false."
                        type: "boolean"
                      containers:
                        description: "Settings of the only container, `storage-node`.\
                          \ You cannot add containers."
                        items:
                          properties:
                            env:
                              description: "Additional environment variables, such\
                                \ as `JDK_JAVA_OPTIONS` for JVM flags. Names that\
                                \ start with `TEPUI_` are reserved and rejected, except\
                                \ for the tuning variables that the manual lists."
                              items:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: "string"
                                    x-kubernetes-validations:
                                    - message: "The variables TEPUI_* are reserved\
                                        \ for the operator. You can set only TEPUI_ITEM_COLLECTION_MAX_BYTES,\
                                        \ TEPUI_STREAM_RETENTION_SECONDS, TEPUI_REGIONS_COMPARE_SECONDS,\
                                        \ TEPUI_REGIONS_AWAY_SECONDS, TEPUI_ARCHIVE_SECONDS,\
                                        \ TEPUI_ARCHIVE_BACKLOG_BYTES, TEPUI_LOG_FORMAT,\
                                        \ TEPUI_LOG_LEVEL and TEPUI_RAFT_LOG_LEVEL"
                                      rule: "!self.startsWith('TEPUI_') || self in\
                                        \ ['TEPUI_ITEM_COLLECTION_MAX_BYTES', 'TEPUI_STREAM_RETENTION_SECONDS',\
                                        \ 'TEPUI_REGIONS_COMPARE_SECONDS', 'TEPUI_REGIONS_AWAY_SECONDS',\
                                        \ 'TEPUI_ARCHIVE_SECONDS', 'TEPUI_ARCHIVE_BACKLOG_BYTES',\
                                        \ 'TEPUI_LOG_FORMAT', 'TEPUI_LOG_LEVEL', 'TEPUI_RAFT_LOG_LEVEL']"
                                  value:
                                    type: "string"
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: "string"
                                          name:
                                            type: "string"
                                          optional:
                                            type: "boolean"
                                        type: "object"
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: "string"
                                          fieldPath:
                                            type: "string"
                                        type: "object"
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: "string"
                                          divisor:
                                            anyOf:
                                            - type: "integer"
                                            - type: "string"
                                            pattern: "^(0|1(m|[kMGTPE]|[KMGTPE]i)?)$"
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: "string"
                                        type: "object"
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: "string"
                                          name:
                                            type: "string"
                                          optional:
                                            type: "boolean"
                                        type: "object"
                                    type: "object"
                                required:
                                - "name"
                                type: "object"
                              maxItems: 64
                              type: "array"
                              x-kubernetes-list-map-keys:
                              - "name"
                              x-kubernetes-list-type: "map"
                            envFrom:
                              description: "ConfigMaps and Secrets with additional\
                                \ environment variables. The operator's variables\
                                \ take precedence."
                              items:
                                properties:
                                  configMapRef:
                                    properties:
                                      name:
                                        type: "string"
                                      optional:
                                        type: "boolean"
                                    type: "object"
                                  prefix:
                                    type: "string"
                                  secretRef:
                                    properties:
                                      name:
                                        type: "string"
                                      optional:
                                        type: "boolean"
                                    type: "object"
                                type: "object"
                              maxItems: 16
                              type: "array"
                            name:
                              description: "The name of the container. Must be `storage-node`."
                              enum:
                              - "storage-node"
                              type: "string"
                            securityContext:
                              description: "The security context of the container.\
                                \ Each field that you set overrides the operator's\
                                \ value."
                              properties:
                                allowPrivilegeEscalation:
                                  type: "boolean"
                                appArmorProfile:
                                  properties:
                                    localhostProfile:
                                      type: "string"
                                    type:
                                      type: "string"
                                  type: "object"
                                capabilities:
                                  properties:
                                    add:
                                      items:
                                        type: "string"
                                      type: "array"
                                    drop:
                                      items:
                                        type: "string"
                                      type: "array"
                                  type: "object"
                                privileged:
                                  type: "boolean"
                                procMount:
                                  type: "string"
                                readOnlyRootFilesystem:
                                  type: "boolean"
                                runAsGroup:
                                  format: "int64"
                                  type: "integer"
                                runAsNonRoot:
                                  type: "boolean"
                                runAsUser:
                                  format: "int64"
                                  type: "integer"
                                seLinuxOptions:
                                  properties:
                                    level:
                                      type: "string"
                                    role:
                                      type: "string"
                                    type:
                                      type: "string"
                                    user:
                                      type: "string"
                                  type: "object"
                                seccompProfile:
                                  properties:
                                    localhostProfile:
                                      type: "string"
                                    type:
                                      type: "string"
                                  type: "object"
                              type: "object"
                          required:
                          - "name"
                          type: "object"
                        maxItems: 1
                        type: "array"
                        x-kubernetes-list-map-keys:
                        - "name"
                        x-kubernetes-list-type: "map"
                      dnsConfig:
                        description: "DNS settings of the pods, in addition to those\
                          \ from `dnsPolicy`."
                        properties:
                          nameservers:
                            items:
                              type: "string"
                            type: "array"
                          options:
                            items:
                              properties:
                                name:
                                  type: "string"
                                value:
                                  type: "string"
                              type: "object"
                            type: "array"
                          searches:
                            items:
                              type: "string"
                            type: "array"
                        type: "object"
                      dnsPolicy:
                        description: "The DNS policy of the pods. Kubernetes defaults\
                          \ to `ClusterFirst`."
                        enum:
                        - "ClusterFirst"
                        - "ClusterFirstWithHostNet"
                        - "Default"
                        - "None"
                        type: "string"
                      hostAliases:
                        description: "Additional entries for `/etc/hosts` in the pods."
                        items:
                          properties:
                            hostnames:
                              items:
                                type: "string"
                              type: "array"
                            ip:
                              type: "string"
                          required:
                          - "ip"
                          type: "object"
                        type: "array"
                      imagePullSecrets:
                        description: "The Secrets with the registry credentials for\
                          \ pulling the image."
                        items:
                          properties:
                            name:
                              type: "string"
                          required:
                          - "name"
                          type: "object"
                        type: "array"
                        x-kubernetes-list-map-keys:
                        - "name"
                        x-kubernetes-list-type: "map"
                      nodeSelector:
                        additionalProperties:
                          type: "string"
                        description: "Labels that a node must have to run a member.\
                          \ They apply to all zones, in addition to each zone's own\
                          \ selector."
                        type: "object"
                      priorityClassName:
                        description: "The PriorityClass of the pods."
                        type: "string"
                      runtimeClassName:
                        description: "The RuntimeClass of the pods."
                        type: "string"
                      schedulerName:
                        description: "The scheduler of the pods. Defaults to the cluster's\
                          \ default scheduler."
                        type: "string"
                      securityContext:
                        description: "The security context of the pods. If omitted,\
                          \ members run as user and group 65532, or with the first\
                          \ IDs of an OpenShift namespace's ranges. If set, only the\
                          \ IDs that it specifies apply, so `{}` lets the cluster\
                          \ assign them. Each other field that you set overrides the\
                          \ operator's value."
                        properties:
                          appArmorProfile:
                            properties:
                              localhostProfile:
                                type: "string"
                              type:
                                type: "string"
                            type: "object"
                          fsGroup:
                            format: "int64"
                            type: "integer"
                          fsGroupChangePolicy:
                            type: "string"
                          runAsGroup:
                            format: "int64"
                            type: "integer"
                          runAsNonRoot:
                            type: "boolean"
                          runAsUser:
                            format: "int64"
                            type: "integer"
                          seLinuxChangePolicy:
                            type: "string"
                          seLinuxOptions:
                            properties:
                              level:
                                type: "string"
                              role:
                                type: "string"
                              type:
                                type: "string"
                              user:
                                type: "string"
                            type: "object"
                          seccompProfile:
                            properties:
                              localhostProfile:
                                type: "string"
                              type:
                                type: "string"
                            type: "object"
                          supplementalGroups:
                            items:
                              format: "int64"
                              type: "integer"
                            type: "array"
                          supplementalGroupsPolicy:
                            type: "string"
                          sysctls:
                            items:
                              properties:
                                name:
                                  type: "string"
                                value:
                                  type: "string"
                              type: "object"
                            type: "array"
                        type: "object"
                      serviceAccountName:
                        description: "The ServiceAccount of the pods. Defaults to\
                          \ the namespace's `default` ServiceAccount."
                        type: "string"
                      tolerations:
                        description: "Tolerations of the pods, in addition to the\
                          \ pool's `spec.tolerations`."
                        items:
                          properties:
                            effect:
                              type: "string"
                            key:
                              type: "string"
                            operator:
                              type: "string"
                            tolerationSeconds:
                              format: "int64"
                              type: "integer"
                            value:
                              type: "string"
                          type: "object"
                        type: "array"
                      topologySpreadConstraints:
                        description: "Constraints on how the pods are spread across\
                          \ topology domains."
                        items:
                          properties:
                            labelSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: "string"
                                      operator:
                                        type: "string"
                                      values:
                                        items:
                                          type: "string"
                                        type: "array"
                                    type: "object"
                                  type: "array"
                                matchLabels:
                                  additionalProperties:
                                    type: "string"
                                  type: "object"
                              type: "object"
                            matchLabelKeys:
                              items:
                                type: "string"
                              type: "array"
                            maxSkew:
                              format: "int64"
                              type: "integer"
                            minDomains:
                              format: "int64"
                              type: "integer"
                            nodeAffinityPolicy:
                              type: "string"
                            nodeTaintsPolicy:
                              type: "string"
                            topologyKey:
                              type: "string"
                            whenUnsatisfiable:
                              enum:
                              - "DoNotSchedule"
                              - "ScheduleAnyway"
                              type: "string"
                          required:
                          - "maxSkew"
                          - "topologyKey"
                          - "whenUnsatisfiable"
                          type: "object"
                        type: "array"
                    type: "object"
                type: "object"
              quotas:
                description: "Limits the capacity units that clients may consume per\
                  \ second, regardless of the tables' billing mode. Requests above\
                  \ a quota are throttled. Defaults to no limits. A change takes effect\
                  \ within seconds, without a restart."
                properties:
                  pool:
                    description: "The quota that all tables of the pool share."
                    properties:
                      readCapacityUnits:
                        description: "The maximum read capacity units per second.\
                          \ Defaults to no limit."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      writeCapacityUnits:
                        description: "The maximum write capacity units per second.\
                          \ Defaults to no limit."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  table:
                    description: "The quota that applies separately to each table\
                      \ and to each global secondary index."
                    properties:
                      readCapacityUnits:
                        description: "The maximum read capacity units per second.\
                          \ Defaults to no limit."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      writeCapacityUnits:
                        description: "The maximum write capacity units per second.\
                          \ Defaults to no limit."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                type: "object"
              region:
                default: "us-east-1"
                description: "The region name of the pool. It is part of every ARN,\
                  \ and identifies the pool to its peers. Defaults to `us-east-1`.\
                  \ Immutable after the pool has bootstrapped."
                maxLength: 32
                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
              regionServiceTemplate:
                description: "Customizes the Service `<pool>-regions`, through which\
                  \ peers reach this pool. A change needs no restart."
                properties:
                  metadata:
                    description: "Additional labels and annotations of the Service."
                    properties:
                      annotations:
                        additionalProperties:
                          type: "string"
                        description: "Additional annotations. `tepui.dev/*` is reserved\
                          \ for the operator."
                        maxProperties: 64
                        type: "object"
                        x-kubernetes-validations:
                        - message: "The annotations tepui.dev/* are reserved for the\
                            \ operator. Remove them from the template"
                          rule: "self.all(key, !key.startsWith('tepui.dev/'))"
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: "string"
                        description: "Additional labels. `tepui.dev/*` and the `app.kubernetes.io/`\
                          \ labels `name`, `instance`, `component` and `managed-by`\
                          \ are reserved for the operator."
                        maxProperties: 64
                        type: "object"
                        x-kubernetes-validations:
                        - message: "The labels tepui.dev/* and app.kubernetes.io/name,\
                            \ instance, component and managed-by are reserved for\
                            \ the operator. Remove them from the template"
                          rule: "self.all(key, !key.startsWith('tepui.dev/') && !(key\
                            \ in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',\
                            \ 'app.kubernetes.io/component', 'app.kubernetes.io/managed-by']))"
                    type: "object"
                  spec:
                    description: "Settings of the Service. Each field has the same\
                      \ meaning as in a Kubernetes Service."
                    properties:
                      allocateLoadBalancerNodePorts:
                        description: "Controls whether a Service of type `LoadBalancer`\
                          \ gets node ports. Kubernetes defaults to true."
                        type: "boolean"
                      externalTrafficPolicy:
                        description: "Routes external traffic to all members (`Cluster`)\
                          \ or only to members on the receiving node (`Local`), which\
                          \ preserves the client's IP address. Kubernetes defaults\
                          \ to `Cluster`."
                        enum:
                        - "Cluster"
                        - "Local"
                        type: "string"
                      internalTrafficPolicy:
                        description: "Routes traffic from inside the cluster to all\
                          \ members (`Cluster`) or only to members on the client's\
                          \ node (`Local`). Kubernetes defaults to `Cluster`."
                        enum:
                        - "Cluster"
                        - "Local"
                        type: "string"
                      ipFamilies:
                        description: "The IP families of the Service: `IPv4`, `IPv6`\
                          \ or both."
                        items:
                          enum:
                          - "IPv4"
                          - "IPv6"
                          type: "string"
                        type: "array"
                      ipFamilyPolicy:
                        description: "The dual-stack policy: `SingleStack`, `PreferDualStack`\
                          \ or `RequireDualStack`. Kubernetes defaults to `SingleStack`."
                        enum:
                        - "SingleStack"
                        - "PreferDualStack"
                        - "RequireDualStack"
                        type: "string"
                      loadBalancerClass:
                        description: "The load balancer implementation to use. Immutable\
                          \ while `type` is `LoadBalancer`."
                        type: "string"
                      loadBalancerSourceRanges:
                        description: "The client CIDRs that may connect to the load\
                          \ balancer, if the provider supports this. Members reject\
                          \ connections without a peer's certificate in any case."
                        items:
                          type: "string"
                        type: "array"
                      trafficDistribution:
                        description: "The routing preference of the Service. `PreferClose`\
                          \ prefers members in the client's zone."
                        type: "string"
                      type:
                        description: "The type of the Service: `ClusterIP`, `NodePort`\
                          \ or `LoadBalancer`. Defaults to `LoadBalancer`."
                        enum:
                        - "ClusterIP"
                        - "NodePort"
                        - "LoadBalancer"
                        type: "string"
                    type: "object"
                type: "object"
              replicationGroups:
                description: "The initial number of replication groups, from 1 to\
                  \ 256. The pool splits groups automatically when it needs more.\
                  \ Defaults to 1 per cell, or 1 for every 4 CPUs of a member's limit,\
                  \ up to 3 per cell. Immutable after the pool has bootstrapped."
                format: "int32"
                maximum: 256.0
                minimum: 1.0
                type: "integer"
              resources:
                default:
                  requests:
                    memory: "1Gi"
                  limits:
                    memory: "1Gi"
                description: "The CPU and memory of each member. `limits.memory` is\
                  \ required and must be at least 512Mi, because a member sizes its\
                  \ heap and caches from it. Defaults to a memory request and limit\
                  \ of 1Gi. If `cpu` is not specified, new members request 250m. A\
                  \ change causes a rolling restart."
                properties:
                  claims:
                    description: "The resource claims that the container uses, as\
                      \ in a Kubernetes Pod."
                    items:
                      properties:
                        name:
                          type: "string"
                        request:
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                  limits:
                    additionalProperties:
                      anyOf:
                      - type: "integer"
                      - type: "string"
                      pattern: "^\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)(n|u|m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$"
                      x-kubernetes-int-or-string: true
                    description: "The resource limits of each member. Must include\
                      \ `memory`."
                    maxProperties: 32
                    type: "object"
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: "integer"
                      - type: "string"
                      pattern: "^\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)(n|u|m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$"
                      x-kubernetes-int-or-string: true
                    description: "The resource requests of each member."
                    maxProperties: 32
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - message: "limits.memory must be set, because a member sizes its\
                    \ heap and caches from it"
                  rule: "has(self.limits) && 'memory' in self.limits"
              serviceTemplate:
                description: "Customizes the client Service `<pool>`, for example\
                  \ its type or its load balancer annotations. A change needs no restart."
                properties:
                  metadata:
                    description: "Additional labels and annotations of the Service."
                    properties:
                      annotations:
                        additionalProperties:
                          type: "string"
                        description: "Additional annotations. `tepui.dev/*` is reserved\
                          \ for the operator."
                        maxProperties: 64
                        type: "object"
                        x-kubernetes-validations:
                        - message: "The annotations tepui.dev/* are reserved for the\
                            \ operator. Remove them from the template"
                          rule: "self.all(key, !key.startsWith('tepui.dev/'))"
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: "string"
                        description: "Additional labels. `tepui.dev/*` and the `app.kubernetes.io/`\
                          \ labels `name`, `instance`, `component` and `managed-by`\
                          \ are reserved for the operator."
                        maxProperties: 64
                        type: "object"
                        x-kubernetes-validations:
                        - message: "The labels tepui.dev/* and app.kubernetes.io/name,\
                            \ instance, component and managed-by are reserved for\
                            \ the operator. Remove them from the template"
                          rule: "self.all(key, !key.startsWith('tepui.dev/') && !(key\
                            \ in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',\
                            \ 'app.kubernetes.io/component', 'app.kubernetes.io/managed-by']))"
                    type: "object"
                  spec:
                    description: "Settings of the Service. Each field has the same\
                      \ meaning as in a Kubernetes Service."
                    properties:
                      allocateLoadBalancerNodePorts:
                        description: "Controls whether a Service of type `LoadBalancer`\
                          \ gets node ports. Kubernetes defaults to true."
                        type: "boolean"
                      externalTrafficPolicy:
                        description: "Routes external traffic to all members (`Cluster`)\
                          \ or only to members on the receiving node (`Local`), which\
                          \ preserves the client's IP address. Kubernetes defaults\
                          \ to `Cluster`."
                        enum:
                        - "Cluster"
                        - "Local"
                        type: "string"
                      internalTrafficPolicy:
                        description: "Routes traffic from inside the cluster to all\
                          \ members (`Cluster`) or only to members on the client's\
                          \ node (`Local`). Kubernetes defaults to `Cluster`."
                        enum:
                        - "Cluster"
                        - "Local"
                        type: "string"
                      ipFamilies:
                        description: "The IP families of the Service: `IPv4`, `IPv6`\
                          \ or both."
                        items:
                          enum:
                          - "IPv4"
                          - "IPv6"
                          type: "string"
                        type: "array"
                      ipFamilyPolicy:
                        description: "The dual-stack policy: `SingleStack`, `PreferDualStack`\
                          \ or `RequireDualStack`. Kubernetes defaults to `SingleStack`."
                        enum:
                        - "SingleStack"
                        - "PreferDualStack"
                        - "RequireDualStack"
                        type: "string"
                      loadBalancerClass:
                        description: "The load balancer implementation to use. Immutable\
                          \ while `type` is `LoadBalancer`."
                        type: "string"
                      loadBalancerSourceRanges:
                        description: "The client CIDRs that may connect to the load\
                          \ balancer, if the provider supports this. Unless the pool's\
                          \ `spec.authentication` is `Required`, every client that\
                          \ can connect has full access."
                        items:
                          type: "string"
                        type: "array"
                      trafficDistribution:
                        description: "The routing preference of the Service. `PreferClose`\
                          \ prefers members in the client's zone."
                        type: "string"
                      type:
                        description: "The type of the Service: `ClusterIP`, `NodePort`\
                          \ or `LoadBalancer`. Defaults to `ClusterIP`."
                        enum:
                        - "ClusterIP"
                        - "NodePort"
                        - "LoadBalancer"
                        type: "string"
                    type: "object"
                type: "object"
              sharing:
                description: "Lets other namespaces keep tables in this pool, each\
                  \ in its own account. Requires `authentication: Required`. Disabled\
                  \ by default. A change needs no restart."
                properties:
                  allowedDestinations:
                    description: "What the sinks, migrations, imports and exports\
                      \ of each tenant may reach: `s3://bucket/folder`, or `http://`,\
                      \ `https://` or `kafka://` with a host and an optional port.\
                      \ A host may begin with `*.`, and `{namespace}` stands for the\
                      \ tenant. Defaults to none."
                    items:
                      pattern: "^(s3://([a-z0-9.-]|[{]namespace[}])+(/[^*]*)?|(https?|kafka)://([*][.])?([a-z0-9.-]|[{]namespace[}])+(:[0-9]{1,5})?)$"
                      type: "string"
                    maxItems: 100
                    type: "array"
                  namespaceSelector:
                    description: "Selects the namespaces that may keep tables in the\
                      \ pool. `{}` selects all. A namespace that no longer matches\
                      \ loses access, and its data is kept."
                    properties:
                      matchExpressions:
                        description: "The requirements that a namespace must meet."
                        items:
                          properties:
                            key:
                              description: "The key of a label."
                              type: "string"
                            operator:
                              description: "How the label is compared with `values`."
                              enum:
                              - "In"
                              - "NotIn"
                              - "Exists"
                              - "DoesNotExist"
                              type: "string"
                            values:
                              description: "The values for `In` and `NotIn`."
                              items:
                                type: "string"
                              type: "array"
                          required:
                          - "key"
                          - "operator"
                          type: "object"
                        type: "array"
                      matchLabels:
                        additionalProperties:
                          type: "string"
                        description: "The labels that a namespace must have."
                        type: "object"
                    type: "object"
                    x-kubernetes-map-type: "atomic"
                  quota:
                    description: "The default quota of each tenant. Defaults to no\
                      \ limits."
                    properties:
                      readCapacityUnits:
                        description: "The maximum read capacity units per second."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      storage:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "The size of all items, index entries and retained\
                          \ changes from which writes that add data are rejected,\
                          \ such as `10Gi`."
                        minimum: 1000000.0
                        pattern: "^([0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|Ti|Pi|Ei|k|M|G|T|P|E)|[0-9]{7,})$"
                        x-kubernetes-int-or-string: true
                      tables:
                        description: "The maximum number of tables."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                      writeCapacityUnits:
                        description: "The maximum write capacity units per second."
                        format: "int64"
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  tenants:
                    description: "Settings for single namespaces. In the chart's `sharedPool`,\
                      \ a listed namespace gets its account even without a Table."
                    items:
                      properties:
                        accountID:
                          description: "The account of the namespace, as 12 digits.\
                            \ The ID of a retired account gives the namespace its\
                            \ data, and an unused ID starts empty. Defaults to a generated\
                            \ ID."
                          maxLength: 12
                          pattern: "^[0-9]{12}$"
                          type: "string"
                          x-kubernetes-validations:
                          - message: "This account belongs to the pool's own namespace.\
                              \ Choose another ID"
                            rule: "self != '000000000000'"
                        allowedDestinations:
                          description: "Destinations in addition to those that all\
                            \ tenants may reach."
                          items:
                            pattern: "^(s3://([a-z0-9.-]|[{]namespace[}])+(/[^*]*)?|(https?|kafka)://([*][.])?([a-z0-9.-]|[{]namespace[}])+(:[0-9]{1,5})?)$"
                            type: "string"
                          maxItems: 100
                          type: "array"
                        namespace:
                          description: "The name of the namespace. It must also match\
                            \ `namespaceSelector`."
                          maxLength: 63
                          minLength: 1
                          type: "string"
                        quota:
                          description: "Overrides single fields of the default quota."
                          properties:
                            readCapacityUnits:
                              description: "The maximum read capacity units per second."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                            storage:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              description: "The size of all items, index entries and\
                                \ retained changes from which writes that add data\
                                \ are rejected, such as `10Gi`."
                              minimum: 1000000.0
                              pattern: "^([0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|Ti|Pi|Ei|k|M|G|T|P|E)|[0-9]{7,})$"
                              x-kubernetes-int-or-string: true
                            tables:
                              description: "The maximum number of tables."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                            writeCapacityUnits:
                              description: "The maximum write capacity units per second."
                              format: "int64"
                              minimum: 1.0
                              type: "integer"
                          type: "object"
                      required:
                      - "namespace"
                      type: "object"
                    maxItems: 1000
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "namespace"
                    x-kubernetes-list-type: "map"
                required:
                - "namespaceSelector"
                type: "object"
              slowRequestMillis:
                description: "The duration from which the members log a request with\
                  \ its phases, up to 60000 milliseconds. Defaults to 100, and 0 disables\
                  \ that log. A change causes a rolling restart."
                format: "int64"
                maximum: 60000.0
                minimum: 0.0
                type: "integer"
              storage:
                default: {}
                description: "The persistent volume of each member."
                properties:
                  growth:
                    description: "Enables automatic volume expansion. Disabled by\
                      \ default."
                    properties:
                      atUsedPercent:
                        default: 80
                        description: "All volumes are expanded when the usage of one\
                          \ volume reaches this percentage, from 50 to 89. Defaults\
                          \ to 80."
                        format: "int64"
                        maximum: 89.0
                        minimum: 50.0
                        type: "integer"
                      byPercent:
                        default: 25
                        description: "The size of each expansion, from 10 to 100 percent\
                          \ of the current size. Defaults to 25."
                        format: "int64"
                        maximum: 100.0
                        minimum: 10.0
                        type: "integer"
                      limit:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "The maximum size to which a volume is expanded\
                          \ automatically, such as `200Gi`. It must exceed the current\
                          \ size to have an effect."
                        pattern: "^([0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|Ti|Pi|Ei|k|M|G|T|P|E)|[0-9]{7,})$"
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: "A size without a unit is in bytes and must be\
                            \ at least 1000000. Add a unit, such as 10Gi"
                          rule: "type(self) != int || self >= 1000000"
                    required:
                    - "limit"
                    type: "object"
                  size:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "10Gi"
                    description: "The size of each member's volume, such as `50Gi`.\
                      \ Increasing it expands the existing volumes, which requires\
                      \ a StorageClass with `allowVolumeExpansion`. Decreasing it\
                      \ replaces the members one at a time, if their data fits. Defaults\
                      \ to `10Gi`."
                    pattern: "^([0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|Ti|Pi|Ei|k|M|G|T|P|E)|[0-9]{7,})$"
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: "A size without a unit is in bytes and must be at least\
                        \ 1000000. Add a unit, such as 10Gi"
                      rule: "type(self) != int || self >= 1000000"
                  storageClassName:
                    description: "The StorageClass of the volumes. Defaults to the\
                      \ cluster's default StorageClass. Naming another class replaces\
                      \ the members one at a time. Removing the name keeps the volumes,\
                      \ or undoes a change that is in progress."
                    maxLength: 253
                    type: "string"
                  whenLost:
                    default: "Rebuild"
                    description: "Controls what happens if a member's volume is lost\
                      \ or bound to a deleted node while all other members are serving.\
                      \ `Rebuild` deletes the PVC after a delay (chart value `lostVolumeAfter`),\
                      \ so that the member gets a new volume in its zone and is rebuilt\
                      \ from the other zones. With `Wait`, you delete the PVC and\
                      \ the pod yourself. Defaults to `Rebuild`."
                    enum:
                    - "Rebuild"
                    - "Wait"
                    type: "string"
                  whenScaled:
                    default: "Retain"
                    description: "Controls whether the volumes of members that are\
                      \ removed by scaling in are kept (`Retain`) or deleted (`Delete`).\
                      \ The pool no longer needs their data. Defaults to `Retain`."
                    enum:
                    - "Retain"
                    - "Delete"
                    type: "string"
                type: "object"
              timeToLive:
                default: {}
                description: "Controls how the pool deletes expired items from tables\
                  \ with time to live (TTL)."
                properties:
                  paused:
                    default: false
                    description: "If true, the pool deletes no expired items. Defaults\
                      \ to false. A change takes effect within seconds, without a\
                      \ restart."
                    type: "boolean"
                  sweepRate:
                    default: 1000000
                    description: "The maximum number of expired items that the whole\
                      \ pool deletes per second. Defaults to 1000000, which no pool\
                      \ reaches. A change takes effect within seconds, without a restart."
                    format: "int64"
                    maximum: 1000000.0
                    minimum: 1.0
                    type: "integer"
                type: "object"
              tls:
                description: "Configures TLS for clients on port 8443, and mutual\
                  \ TLS (mTLS) between the members and with the operator. Enabled\
                  \ by default, with certificates that the operator issues and rotates."
                properties:
                  enabled:
                    default: true
                    description: "Controls whether the pool uses TLS. Defaults to\
                      \ true. Without TLS, only a NetworkPolicy protects the replication\
                      \ port. A change causes a rolling restart."
                    type: "boolean"
                  names:
                    description: "Additional DNS names or IPv4 addresses (subject\
                      \ alternative names) for the certificate that the operator issues.\
                      \ The names of the pool's Service are always included. Cannot\
                      \ be combined with `secretRef`."
                    items:
                      maxLength: 253
                      type: "string"
                      x-kubernetes-validations:
                      - message: "A name must be a lower-case DNS name, optionally\
                          \ starting with '*.', or an IPv4 address, without a scheme,\
                          \ a port or a path"
                        rule: "self.matches('^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-list-type: "set"
                  plainPort:
                    default: "Open"
                    description: "Controls whether clients may also connect without\
                      \ TLS on port 8000: `Open` or `Closed`. Defaults to `Open`.\
                      \ A change causes a rolling restart."
                    enum:
                    - "Open"
                    - "Closed"
                    type: "string"
                  secretRef:
                    description: "A Secret with the server certificate for clients,\
                      \ in the keys `tls.crt`, `tls.key` and `ca.crt`, for example\
                      \ from cert-manager. Members reload it without a restart. If\
                      \ omitted, the operator issues the certificate. Cannot be combined\
                      \ with `names`."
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
                type: "object"
                x-kubernetes-validations:
                - message: "names and secretRef are mutually exclusive: names applies\
                    \ only to the certificate that the operator issues. Remove names,\
                    \ and add them to your own certificate"
                  rule: "!has(self.secretRef) || !has(self.names) || size(self.names)\
                    \ == 0"
              tolerations:
                description: "The tolerations of the members' pods. A change causes\
                  \ a rolling restart."
                items:
                  properties:
                    effect:
                      type: "string"
                    key:
                      type: "string"
                    operator:
                      type: "string"
                    tolerationSeconds:
                      format: "int64"
                      type: "integer"
                    value:
                      type: "string"
                  type: "object"
                type: "array"
                x-kubernetes-list-type: "atomic"
              vectorMemoryPercent:
                description: "The share of each member's memory that is reserved for\
                  \ vector indexes, from 0 to 60 percent. The block cache shrinks\
                  \ accordingly. A member keeps all vectors of its replication groups\
                  \ in memory, at about 5 bytes per dimension. Defaults to 5. A change\
                  \ causes a rolling restart."
                format: "int64"
                maximum: 60.0
                minimum: 0.0
                type: "integer"
              verificationIntervalHours:
                description: "The time in which the members check all their files\
                  \ and compare all replicas, from 1 to 8760 hours. Defaults to 168,\
                  \ which is a week. A change causes a rolling restart."
                format: "int64"
                maximum: 8760.0
                minimum: 1.0
                type: "integer"
              zones:
                description: "The 1, 3 or 5 zones (failure domains) of the pool. Each\
                  \ zone stores one complete copy of the data. A pool with three zones\
                  \ tolerates the loss of one, and a pool with five zones the loss\
                  \ of two. When the list changes, the pool moves its data and keeps\
                  \ serving."
                items:
                  properties:
                    name:
                      description: "The name of the zone, a DNS label. It is part\
                        \ of the pod names, `<pool>-<zone>-<cell>`."
                      maxLength: 40
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    nodeSelector:
                      additionalProperties:
                        maxLength: 63
                        type: "string"
                      description: "The labels of the nodes in this zone. Defaults\
                        \ to `topology.kubernetes.io/zone=<name>`."
                      maxProperties: 16
                      type: "object"
                      x-kubernetes-map-type: "atomic"
                  required:
                  - "name"
                  type: "object"
                maxItems: 5
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "A pool must have 1, 3 or 5 zones. With an even number,\
                    \ the loss of half the zones would cause a loss of quorum"
                  rule: "size(self) in [1, 3, 5]"
                - message: "Zone names must be unique"
                  rule: "self.all(z, self.exists_one(other, other.name == z.name))"
            required:
            - "zones"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".sharing"
              message: "A shared pool must authenticate its clients. Set authentication\
                \ to Required"
              rule: "!has(self.sharing) || has(self.authentication) && self.authentication\
                \ == 'Required'"
          status:
            default:
              observedGeneration: -1
            description: "The observed state of the StoragePool. Only the operator\
              \ writes it."
            properties:
              accelerator:
                description: "The endpoint for DAX clients. Absent until all members\
                  \ serve DAX."
                properties:
                  endpoint:
                    description: "The URL for DAX clients inside the cluster."
                    type: "string"
                type: "object"
              access:
                description: "The authentication mode in effect, and the clients that\
                  \ were denied or would be."
                properties:
                  authentication:
                    description: "The authentication mode that all members apply:\
                      \ `None`, `Observe` or `Required`. Absent until the members\
                      \ report it, and while their modes differ."
                    type: "string"
                  refused:
                    description: "Up to 20 clients that were denied in the last hour,\
                      \ or that `Required` would have denied. Absent if there are\
                      \ none."
                    items:
                      properties:
                        client:
                          description: "The client's principal name, as in policies.\
                            \ For an unauthenticated client, it is the access key\
                            \ ID or the address."
                          type: "string"
                        reason:
                          description: "The error that the client receives, or would\
                            \ receive with `Required`."
                          type: "string"
                      type: "object"
                    type: "array"
                  refusedSince:
                    description: "The time at which the list of denied clients last\
                      \ changed, in RFC 3339 format. A list that is not empty is updated\
                      \ at most every five minutes."
                    type: "string"
                type: "object"
              archive:
                description: "The recovery point objective (RPO) of the tables with\
                  \ point-in-time recovery. Absent if there are none, or if the pool\
                  \ cannot verify it."
                properties:
                  rpoSeconds:
                    description: "The current recovery point objective (RPO): how\
                      \ many seconds of writes a total loss could cost. It is measured\
                      \ from the state that a successor pool would read from the object\
                      \ store, and rounded up."
                    format: "int64"
                    type: "integer"
                  unprotectedTables:
                    description: "Up to 20 tables with point-in-time recovery that\
                      \ a successor pool could not restore yet, usually because their\
                      \ first full copy is in progress. The RPO does not apply to\
                      \ them."
                    items:
                      type: "string"
                    type: "array"
                type: "object"
              autoscaling:
                description: "The load that autoscaling measures, and why the number\
                  \ of cells does or does not change. Absent unless `spec.autoscaling`\
                  \ is set."
                properties:
                  message:
                    description: "A human-readable explanation of why the number of\
                      \ cells does or does not change."
                    type: "string"
                  signals:
                    description: "The measured value, the thresholds and the timers\
                      \ of each signal. One signal is enough to scale out, but all\
                      \ signals must agree to scale in."
                    items:
                      properties:
                        aboveSince:
                          description: "The time since which the signal has been above\
                            \ its scale-out threshold on average, in RFC 3339 format.\
                            \ It appears after one minute."
                          type: "string"
                        belowSince:
                          description: "The time since which the signal has been below\
                            \ its scale-in threshold, in RFC 3339 format. It appears\
                            \ after five minutes, unless the pool has `minCells` cells."
                          type: "string"
                        currentPercent:
                          description: "The measured utilization in percent, averaged\
                            \ over up to 3 minutes. It is updated when it has changed\
                            \ by 10 points, or when a timer starts or stops. Absent\
                            \ if it was not measured, and for `Throttling`."
                          format: "int64"
                          type: "integer"
                        name:
                          description: "The name of the signal: `CPU`, `ConsumedCapacity`,\
                            \ `ProvisionedCapacity`, `VolumeUsage` or `Throttling`."
                          type: "string"
                        scaleInBelowPercent:
                          description: "The utilization of the current cells below\
                            \ which one of them is unnecessary. Absent for `Throttling`,\
                            \ and while the pool has `minCells` cells."
                          format: "int64"
                          type: "integer"
                        scaleInTime:
                          description: "The time until which the signal must stay\
                            \ below its threshold for the pool to scale in, in RFC\
                            \ 3339 format. Present with `belowSince`."
                          type: "string"
                        scaleOutAbovePercent:
                          description: "The utilization above which the pool scales\
                            \ out. Absent for `Throttling`, where any rejection counts,\
                            \ and for `VolumeUsage` while the volumes can expand automatically."
                          format: "int64"
                          type: "integer"
                        scaleOutTime:
                          description: "The time until which the signal must stay\
                            \ above its threshold for the pool to scale out, in RFC\
                            \ 3339 format. Present with `aboveSince`."
                          type: "string"
                        throttled:
                          description: "Only for `Throttling`: whether overloaded\
                            \ members have recently rejected requests. Absent if it\
                            \ was not measured."
                          type: "boolean"
                      required:
                      - "name"
                      type: "object"
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                type: "object"
              cells:
                description: "The current number of members in each zone. It differs\
                  \ from `spec.cells` while the pool is scaling."
                format: "int32"
                type: "integer"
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
              endpoint:
                description: "The URL of the DynamoDB API for clients inside the cluster."
                type: "string"
              formed:
                description: "True if the members have bootstrapped the pool. It then\
                  \ stays true, so that members that lose their volumes do not bootstrap\
                  \ an empty pool."
                type: "boolean"
              groupsWithLeader:
                description: "The number of replication groups that currently have\
                  \ a leader."
                format: "int32"
                type: "integer"
              initialReplicationGroups:
                description: "The number of replication groups with which the pool\
                  \ was bootstrapped."
                format: "int32"
                type: "integer"
              integrity:
                description: "The verification and repair of the data. It keeps the\
                  \ last report of an unreachable member."
                properties:
                  damage:
                    description: "Up to 20 cases of unrepaired damage, and the latest\
                      \ 10 repairs."
                    items:
                      properties:
                        file:
                          description: "The damaged file in its data directory. Absent\
                            \ for a replica that differs from the majority."
                          type: "string"
                        foundAt:
                          description: "The time at which the damage was found."
                          type: "string"
                        foundBy:
                          description: "What found the damage, such as `request`,\
                            \ `scrub` or `comparison`."
                          type: "string"
                        groups:
                          description: "The affected replication groups, if they are\
                            \ known."
                          items:
                            format: "int64"
                            type: "integer"
                          type: "array"
                        member:
                          description: "The name of the pod."
                          type: "string"
                        obstacle:
                          description: "What the repair is waiting for."
                          type: "string"
                        repairedAt:
                          description: "The time at which the repair finished."
                          type: "string"
                        state:
                          description: "`Repairing`, `Waiting`, `NoOtherCopy` or `Repaired`."
                          type: "string"
                        tables:
                          description: "Up to 10 of the affected tables."
                          items:
                            type: "string"
                          type: "array"
                        unreachableSince:
                          description: "The time since which the member has been unreachable\
                            \ during the repair."
                          type: "string"
                      type: "object"
                    type: "array"
                  groups:
                    description: "The replication groups. Of more than 256, those\
                      \ with a problem and the least recently verified ones are listed."
                    items:
                      properties:
                        diverged:
                          description: "True if the replicas differ and no majority\
                            \ of them agrees."
                          type: "boolean"
                        group:
                          description: "The number of the replication group. The catalogue\
                            \ has the number -1."
                          format: "int64"
                          type: "integer"
                        verifiedAt:
                          description: "The start of the last complete comparison\
                            \ of its replicas, or of the last complete scrub in a\
                            \ pool with one zone."
                          type: "string"
                      type: "object"
                    type: "array"
                  request:
                    description: "The pass that the annotation `tepui.dev/verification-requested-at`\
                      \ has requested."
                    properties:
                      obstacle:
                        description: "What the pass is waiting for, if anything."
                        type: "string"
                      progressPercent:
                        description: "The progress. It is 100 only when everything\
                          \ has been verified since `startedAt`."
                        format: "int32"
                        type: "integer"
                      requestedAt:
                        description: "The value of the annotation."
                        type: "string"
                      startedAt:
                        description: "The time at which the operator accepted the\
                          \ request."
                        type: "string"
                    type: "object"
                  tablesToRestore:
                    description: "Up to 1,000 tables with damage of which the pool\
                      \ has no intact copy."
                    items:
                      type: "string"
                    type: "array"
                  verifiedAt:
                    description: "Every volume and every replication group has been\
                      \ verified at or after this time. Absent until the first pass\
                      \ has finished."
                    type: "string"
                  volumes:
                    description: "The volumes of the members."
                    items:
                      properties:
                        failing:
                          description: "True if the volume has been damaged repeatedly."
                          type: "boolean"
                        member:
                          description: "The name of the pod."
                          type: "string"
                        verifiedAt:
                          description: "The start of the last complete scrub, which\
                            \ checks every file."
                          type: "string"
                      type: "object"
                    type: "array"
                type: "object"
              lastHandledReconcileAt:
                description: "The value of the annotation `tepui.dev/reconcile-requested-at`\
                  \ that the operator handled last."
                type: "string"
              members:
                description: "The desired number of members in all zones together."
                format: "int32"
                type: "integer"
              membership:
                description: "The pool's present zones and volumes, and the progress\
                  \ of a change to them."
                properties:
                  formerStorageClassName:
                    description: "The class that the volumes had before the change\
                      \ of the class in progress. They return to it if you remove\
                      \ `spec.storage.storageClassName`."
                    type: "string"
                  groupsLeft:
                    description: "The number of replication groups that have yet to\
                      \ move in this phase."
                    format: "int64"
                    type: "integer"
                  lastProgressTime:
                    description: "When the change last made progress, in RFC 3339\
                      \ format."
                    type: "string"
                  message:
                    description: "What the change is doing or waiting for. Absent\
                      \ if there is no change."
                    type: "string"
                  nextZones:
                    description: "The zones to which the pool is changing."
                    items:
                      properties:
                        name:
                          description: "The name of the zone, a DNS label. It is part\
                            \ of the pod names, `<pool>-<zone>-<cell>`."
                          maxLength: 40
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        nodeSelector:
                          additionalProperties:
                            maxLength: 63
                            type: "string"
                          description: "The labels of the nodes in this zone. Defaults\
                            \ to `topology.kubernetes.io/zone=<name>`."
                          maxProperties: 16
                          type: "object"
                      required:
                      - "name"
                      type: "object"
                    type: "array"
                  phase:
                    description: "The phase of the change. Absent if there is no change."
                    enum:
                    - "Blocked"
                    - "Finishing"
                    - "Moving"
                    - "Pending"
                    - "ReplacingVolume"
                    - "Returning"
                    - "Starting"
                    type: "string"
                  replacing:
                    description: "The pod that is being replaced while a stand-in\
                      \ holds its replicas."
                    type: "string"
                  requests:
                    description: "The entries of the annotation `tepui.dev/replace-members`."
                    items:
                      properties:
                        claimUID:
                          description: "The UID of the PVC to replace."
                          type: "string"
                        entry:
                          description: "The name of a pod, optionally followed by\
                            \ `@` and any word."
                          type: "string"
                        finished:
                          description: "Whether the member has become ready on a new\
                            \ volume."
                          type: "boolean"
                      type: "object"
                    type: "array"
                  size:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "The last `spec.storage.size` that has taken effect."
                    x-kubernetes-int-or-string: true
                  storageClassName:
                    description: "The last `spec.storage.storageClassName` that has\
                      \ taken effect. Absent during a change of the class."
                    type: "string"
                  zones:
                    description: "The zones that hold the data. They become `spec.zones`\
                      \ when a change has finished."
                    items:
                      properties:
                        name:
                          description: "The name of the zone, a DNS label. It is part\
                            \ of the pod names, `<pool>-<zone>-<cell>`."
                          maxLength: 40
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        nodeSelector:
                          additionalProperties:
                            maxLength: 63
                            type: "string"
                          description: "The labels of the nodes in this zone. Defaults\
                            \ to `topology.kubernetes.io/zone=<name>`."
                          maxProperties: 16
                          type: "object"
                      required:
                      - "name"
                      type: "object"
                    maxItems: 5
                    type: "array"
                type: "object"
              observedGeneration:
                description: "The `metadata.generation` that this status describes.\
                  \ It is -1 until the first reconciliation."
                format: "int64"
                type: "integer"
              poisonEntries:
                description: "The log entries at which members have stopped a replication\
                  \ group. Absent if no member reports one."
                items:
                  properties:
                    group:
                      description: "The number of the replication group. The catalogue\
                        \ has the number -1."
                      format: "int64"
                      type: "integer"
                    index:
                      description: "The entry's index in the group's Raft log."
                      format: "int64"
                      type: "integer"
                    members:
                      description: "The members that have stopped the group at this\
                        \ entry."
                      items:
                        type: "string"
                      type: "array"
                    obstacle:
                      description: "What prevents the rejection or the rebuild. Absent\
                        \ if nothing does."
                      type: "string"
                    operation:
                      description: "The entry's operation, such as `UpdateItem`."
                      type: "string"
                    rebuildingFrom:
                      description: "A member that has applied the entry, and from\
                        \ which the stopped replicas are being rebuilt. The entry\
                        \ cannot be rejected then."
                      type: "string"
                    tables:
                      description: "The tables that the entry names, if any."
                      items:
                        type: "string"
                      type: "array"
                    token:
                      description: "To reject exactly this entry, set the annotation\
                        \ `tepui.dev/reject-entries` to this value. Separate several\
                        \ tokens with commas."
                      type: "string"
                  type: "object"
                type: "array"
              poolID:
                description: "The unique ID with which the members bootstrap the pool.\
                  \ Once it is set, `replicationGroups` and `region` in the spec are\
                  \ immutable."
                type: "string"
              quorumLoss:
                description: "The lost members, and the writes that a forced recovery\
                  \ may lose. Absent while all replication groups have quorum."
                properties:
                  groups:
                    description: "The replication groups without quorum."
                    items:
                      properties:
                        completeUntil:
                          description: "The survivor's replica has all writes that\
                            \ were acknowledged before about this time."
                          type: "string"
                        group:
                          description: "The number of the replication group. The catalogue\
                            \ has the number -1."
                          format: "int64"
                          type: "integer"
                        survivor:
                          description: "The member with the most advanced replica.\
                            \ Absent if no replica is reachable."
                          type: "string"
                      type: "object"
                    type: "array"
                  lostMembers:
                    description: "The members whose data a forced recovery discards."
                    items:
                      properties:
                        claim:
                          description: "The name of the member's PersistentVolumeClaim."
                          type: "string"
                        member:
                          description: "The name of the member's pod."
                          type: "string"
                        state:
                          description: "The reason why the member counts as lost.\
                            \ `VolumeLost`: Kubernetes reports the volume or its node\
                            \ as deleted. `Empty`: the member runs without its data.\
                            \ `Unreachable`: the member does not respond, and its\
                            \ volume may be intact. `Fenced`: its data predates an\
                            \ earlier forced recovery."
                          type: "string"
                      type: "object"
                    type: "array"
                  token:
                    description: "To force a recovery from the surviving replicas,\
                      \ set the annotation `tepui.dev/force-recovery` to this value.\
                      \ It identifies exactly this loss. Absent if a forced recovery\
                      \ is impossible."
                    type: "string"
                  writesAtRiskSince:
                    description: "A forced recovery may lose writes that were acknowledged\
                      \ after about this time. Absent if the time is unknown."
                    type: "string"
                type: "object"
              recoveryEpoch:
                description: "The number of forced recoveries. Members with data from\
                  \ an earlier epoch are fenced. Absent before the first forced recovery."
                format: "int64"
                type: "integer"
              regions:
                description: "The state of each peer region. Absent if the pool has\
                  \ no peers."
                items:
                  properties:
                    lastContactDateTime:
                      description: "The time of the last response from the peer region,\
                        \ in RFC 3339 format. Absent while it is reachable, and if\
                        \ it has never responded."
                      format: "date-time"
                      type: "string"
                    reachable:
                      description: "True if the peer region responds. Absent while\
                        \ no member reports its state."
                      type: "boolean"
                    reason:
                      description: "The reason why the peer region is unreachable,\
                        \ or another problem with it. Absent if there is no problem."
                      type: "string"
                    region:
                      description: "The name of the peer region."
                      type: "string"
                  required:
                  - "region"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "region"
                x-kubernetes-list-type: "map"
              replicationGroups:
                description: "The current number of replication groups. It increases\
                  \ when groups are split."
                format: "int32"
                type: "integer"
              scaling:
                description: "The progress of rebalancing. Absent if no replication\
                  \ group has to move."
                properties:
                  estimatedEndTime:
                    description: "The estimated completion time at the rate so far,\
                      \ in RFC 3339 format. Absent until the first group has moved."
                    type: "string"
                  groupsLeft:
                    description: "The number of replication groups that are moving\
                      \ or still have to move or split."
                    format: "int64"
                    type: "integer"
                  groupsToMove:
                    description: "The highest value of groupsLeft in this rebalancing."
                    format: "int64"
                    type: "integer"
                  startTime:
                    description: "The time at which the rebalancing started, in RFC\
                      \ 3339 format."
                    type: "string"
                type: "object"
              selector:
                description: "The label selector of the `scale` subresource, for autoscalers\
                  \ such as the HPA. It matches the pods of the first zone, which\
                  \ is one pod per cell."
                type: "string"
              storage:
                description: "The state of the members' volumes."
                properties:
                  expanding:
                    description: "The PVCs that have not reached `size` yet. Absent\
                      \ if there are none."
                    items:
                      type: "string"
                    type: "array"
                  size:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "The size that each member's volume has or is being\
                      \ expanded to."
                    x-kubernetes-int-or-string: true
                type: "object"
              tenants:
                description: "The accounts of other namespaces, and the namespaces\
                  \ that are waiting for one."
                items:
                  properties:
                    accountID:
                      description: "The account ID in the ARNs of its tables. Absent\
                        \ if it has no account."
                      type: "string"
                    message:
                      description: "Why the namespace cannot use the pool, or cannot\
                        \ use all of it."
                      type: "string"
                    namespace:
                      description: "The name of the namespace."
                      type: "string"
                    namespaceUID:
                      description: "The UID of the namespace that has, or last had,\
                        \ the account."
                      type: "string"
                    state:
                      description: "`Active`; `Pending` until the members have its\
                        \ access key; `Denied` without consent; `Held` until the owner\
                        \ chooses an account; `Retired` after the namespace was deleted;\
                        \ or `Recovered` from a lost pool and waiting for its namespace."
                      enum:
                      - "Active"
                      - "Denied"
                      - "Held"
                      - "Pending"
                      - "Recovered"
                      - "Retired"
                      type: "string"
                    tables:
                      description: "The number of tables in the account."
                      format: "int64"
                      type: "integer"
                    unusableSecrets:
                      additionalProperties:
                        type: "string"
                      description: "Why Secrets of the namespace are unusable, by\
                        \ their names."
                      type: "object"
                  type: "object"
                type: "array"
              version:
                description: "The pool version, which determines the formats that\
                  \ members write and send. Absent while no member reports it."
                properties:
                  current:
                    description: "The current pool version. It rises automatically\
                      \ when every member supports a newer one. After that, you cannot\
                      \ roll back to a release that does not support it."
                    format: "int64"
                    type: "integer"
                  keptBackBy:
                    description: "The members that have not reported support for a\
                      \ newer version, and so prevent it from rising. Absent if there\
                      \ are none."
                    items:
                      type: "string"
                    type: "array"
                type: "object"
              zoneNames:
                description: "The names of the zones, separated by commas, for the\
                  \ output of `kubectl get`."
                type: "string"
              zones:
                description: "The state of each zone."
                items:
                  properties:
                    members:
                      description: "The desired number of members in the zone."
                      format: "int32"
                      type: "integer"
                    name:
                      description: "The name of the zone."
                      type: "string"
                    readyMembers:
                      description: "The number of ready members in the zone."
                      format: "int32"
                      type: "integer"
                  required:
                  - "name"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "The name of a pool must start with a letter and have at most 40\
            \ lower-case letters, digits and hyphens, because it is used in Service\
            \ names"
          rule: "size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - message: "The name of a pool must not end with -members, because that suffix\
            \ is reserved for the headless Service of a pool"
          rule: "!self.metadata.name.endsWith('-members')"
        - fieldPath: ".spec.zones"
          message: "The pool name and each zone name must have at most 50 characters\
            \ together, because they form the name of a StatefulSet. Shorten one of\
            \ them"
          rule: "self.spec.zones.all(z, size(self.metadata.name) + size(z.name) <=\
            \ 50)"
        - fieldPath: ".spec.zones"
          message: "zones cannot change while the pool bootstraps. Retry when status.membership\
            \ appears"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.poolID) || has(oldSelf.status.membership)\
            \ || self.spec.zones == oldSelf.spec.zones"
        - fieldPath: ".spec.zones"
          message: "The nodeSelector of a zone that holds data cannot change. Keep\
            \ it as it is in status.membership.zones, even if it is {}. Or give the\
            \ zone a new name, and the pool moves its data there"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.poolID) || !has(oldSelf.status.membership)\
            \ || self.spec.zones == oldSelf.spec.zones || self.spec.zones.all(z, oldSelf.status.membership.zones.all(o,\
            \ o.name != z.name || has(o.nodeSelector) == has(z.nodeSelector) && (!has(z.nodeSelector)\
            \ || o.nodeSelector == z.nodeSelector)))"
        - fieldPath: ".spec.replicationGroups"
          message: "replicationGroups is immutable after the pool has bootstrapped:\
            \ it sets only the initial number of groups. Remove the field, or set\
            \ it to status.initialReplicationGroups"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.poolID) || !has(self.spec.replicationGroups)\
            \ || has(oldSelf.spec.replicationGroups) && self.spec.replicationGroups\
            \ == oldSelf.spec.replicationGroups || has(oldSelf.status.initialReplicationGroups)\
            \ && self.spec.replicationGroups == oldSelf.status.initialReplicationGroups"
        - fieldPath: ".spec.region"
          message: "region is immutable after the pool has bootstrapped: it is part\
            \ of the ARN of every table. Restore the previous value, or create a new\
            \ pool"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.poolID) || self.spec.region\
            \ == oldSelf.spec.region"
        - fieldPath: ".spec.storage.storageClassName"
          message: "storageClassName cannot change while the pool bootstraps. Retry\
            \ when status.membership appears"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.poolID) || has(oldSelf.status.membership)\
            \ || has(self.spec.storage.storageClassName) == has(oldSelf.spec.storage.storageClassName)\
            \ && (!has(self.spec.storage.storageClassName) || self.spec.storage.storageClassName\
            \ == oldSelf.spec.storage.storageClassName)"
        - fieldPath: ".spec"
          message: "encryption cannot be removed after the pool has bootstrapped:\
            \ the members need the keys to read their files. For unencrypted data,\
            \ export the tables or copy them to another pool"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.poolID) || !has(oldSelf.spec.encryption)\
            \ || has(self.spec.encryption)"
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: ".status.selector"
        specReplicasPath: ".spec.cells"
        statusReplicasPath: ".status.cells"
      status: {}
