# The comment directly above a value is its description in docs/reference/chart-values.md. Run `make docs` after a
# change. Values that have no default here are described in values.schema.json.

# The name of the operator's objects, and the value of their label `app.kubernetes.io/name`.
name: tepui-operator
# Overrides `name` in both labels and object names.
nameOverride: ""
# Overrides `name` and `nameOverride` in object names only.
fullnameOverride: ""

# The namespaces that the operator manages. If the list is empty, it manages every namespace that no other operator has
# claimed. Otherwise it can change objects only in the listed namespaces, so several releases can share a cluster. The
# namespaces must exist. To remove one, follow docs/install.md.
watchNamespaces: []

# Labels for all objects and pods of the chart. They do not apply to the objects that the operator creates.
commonLabels: {}
# Annotations for all objects and pods of the chart. They do not apply to the objects that the operator creates.
commonAnnotations: {}

# Values that all charts of an umbrella chart share.
global:
  # The registry for the operator and storage node images, unless their repository includes a registry.
  imageRegistry: ""
  # Pull Secrets for the operator image, in addition to `imagePullSecrets`. Each entry is a name or an object with a
  # `name`.
  imagePullSecrets: []

image:
  # The repository of the operator image.
  repository: tepui/operator
  # The tag of the operator image. Defaults to the chart's `appVersion`.
  tag: ""
  # Pins the operator image to a digest (`sha256:…`), which is appended to the tag.
  digest: ""
  # The pull policy of the operator image.
  pullPolicy: IfNotPresent

storageNode:
  # The storage node image of pools that do not specify their own. A change causes a rolling upgrade of these pools.
  image:
    # The repository of the storage node image.
    repository: tepui/storage-node
    # The tag of the storage node image. Defaults to the chart's `appVersion`.
    tag: ""
    # Pins the storage node image to a digest (`sha256:…`), which is appended to the tag.
    digest: ""
  # The names of pull Secrets for the storage node image. They must exist in the namespace of each pool.
  imagePullSecrets: []

# Pull Secrets for the operator image. Each entry is an object with a `name`.
imagePullSecrets: []

# The number of operator replicas, at most 5. More than one requires `leaderElection.enabled`.
replicas: 1

leaderElection:
  # Elects one active replica while the others stand by, for high availability. Do not change this value and upgrade the
  # operator in the same step.
  enabled: false

podDisruptionBudget:
  # Creates a PodDisruptionBudget, which keeps one of several operator replicas running while nodes are drained.
  enabled: false
  # The number or percentage of operator replicas that may be unavailable. Ignored if `minAvailable` is set.
  maxUnavailable: 1

# The resource requests and limits of the operator and of the uninstall Job.
resources:
  requests:
    cpu: 100m
    memory: 512Mi
  limits:
    memory: 512Mi

# The format of the operator's log. `json` writes one JSON object per line. The value does not affect storage nodes.
logFormat: text

serviceAccount:
  # Creates the operator's ServiceAccount.
  create: true
  # The name of the operator's ServiceAccount. Defaults to the name of the operator's objects.
  name: ""
  # Annotations for the operator's ServiceAccount.
  annotations: {}

rbac:
  # Creates the operator's roles and bindings, and the uninstall Job that removes its finalizers.
  create: true
  # Creates ClusterRoles and ClusterRoleBindings. `false` requires `watchNamespaces` and zones for default pools. The
  # operator then cannot replace the volume of a member whose node was deleted, and tokens of deleted pods stay valid
  # until they expire.
  clusterRoles: true
  # Adds Tables, GlobalTables, Backups, BackupSchedules and StoragePools to the default ClusterRoles: `view` can read
  # them, and `edit` and `admin` can change them. Requires `rbac.create` and `rbac.clusterRoles`.
  aggregateClusterRoles: true

service:
  # The HTTP port of the operator's Service, which storage nodes and Prometheus use.
  port: 80
  # The HTTPS port of the operator's Service, which the storage nodes of pools with TLS use. If it equals
  # `service.port`, the chart uses 8443 instead.
  tlsPort: 443
  # Labels for the operator's Service.
  labels: {}
  # Annotations for the operator's Service.
  annotations: {}

# A shared StoragePool, as `namespace/name`, for the Tables of namespaces that have no default pool. The operator then
# creates no default pools. A change moves no existing Table.
sharedPool: ""

defaultPoolTemplate:
  # Lets the operator create a default pool for the first Table of a namespace. With `false`, the Table waits until you
  # apply a StoragePool.
  create: true
  # The spec of these pools, with any fields of a StoragePool. Its `zones`, `objectStore` and `authentication` override
  # the separate values. The operator does not start with an unknown field. A change does not affect existing pools.
  spec: {}

defaultPoolGrowth:
  # Makes new default pools self-managed: they expand their volumes, add and remove cells, and go from one member to
  # three when the cluster has three nodes. A change of these values does not affect existing pools.
  enabled: true
  # The most cells of a default pool.
  maxCells: 8
  # The size up to which a default pool expands its volumes, such as `200Gi`. Defaults to what its memory can serve,
  # which is 100Gi with 1Gi of memory.
  maxVolumeSize: ""

# The region of new default pools, which cannot change later. Give each cluster its own, because pools in the same
# region cannot share a global table. Defaults to `us-east-1`.
defaultPoolRegion: ""

# The 1, 3 or 5 zones of the default pool, which the operator creates for the first Table of a namespace. If the list is
# empty, the operator chooses three zones whose nodes accept pods without tolerations, or else three such nodes, or
# else one member.
defaultPoolZones: []

# The `spec.objectStore` of the default pools that the operator creates, for backups, imports and exports. Set one of
# `s3`, `azure`, `gcs` and `volumeClaim`. If the value is empty, these pools have no object store. The objects that it
# references, such as the Secret with the credentials, must exist in each pool's namespace. A change does not affect
# existing pools.
defaultPoolObjectStore: {}

# The `spec.authentication` of new pools that do not specify it. `Required` rejects unauthenticated and unauthorized
# requests. `Observe` allows them and lists the clients in the pool's status. `None` disables all checks. The operator
# writes the value into the pool's spec before the pool serves requests, so a change does not affect existing pools.
authentication: Observe

# The `spec.egress` of all pools that do not specify it: the proxy and the private CAs of the members' connections to
# other systems. A change causes a rolling restart of these pools.
egress: {}

# How long a member waits for a volume that is lost, or whose node was deleted, before the operator gives it a new one.
# Set it higher than the time that your cluster takes to replace or restart a node with its disks.
lostVolumeAfter: 10m

defaultPool:
  # Creates a StoragePool in the release's namespace during installation, instead of with the first Table. Helm keeps
  # the pool when you uninstall the release.
  enabled: false
  # The name of that StoragePool.
  name: default
  # The spec of that StoragePool. `zones` is required.
  spec: {}

serviceMonitor:
  # Creates a ServiceMonitor that scrapes the operator, if the cluster has the Prometheus operator.
  enabled: true
  # The scrape interval for the operator.
  interval: 30s
  # Labels for the ServiceMonitor, for example to match the selector of your Prometheus.
  labels: {}

podMonitor:
  # Creates a PodMonitor that scrapes the storage nodes in the watched namespaces, if the cluster has the Prometheus
  # operator.
  enabled: true
  # The scrape interval for storage nodes.
  interval: 30s
  # Labels for the PodMonitor, for example to match the selector of your Prometheus.
  labels: {}

prometheusRule:
  # Creates a PrometheusRule with the alerts in docs/monitoring.md, if the cluster has the Prometheus operator.
  enabled: true
  # Labels for the PrometheusRule, for example to match the selector of your Prometheus.
  labels: {}
  # The URL under which you serve a copy of the Tepui repository. It is prepended to the runbook_url of each alert,
  # which is otherwise a relative path such as docs/monitoring.md#tepuimembergone.
  runbookBaseUrl: ""

dashboards:
  # Creates a ConfigMap for each Grafana dashboard, if the cluster has the Prometheus operator.
  enabled: true
  # The labels by which Grafana's sidecar discovers these ConfigMaps.
  labels:
    grafana_dashboard: "1"
  # Annotations for these ConfigMaps, for example to specify a Grafana folder.
  annotations: {}

# Creates the monitors, alerts and dashboards without checking for the Prometheus operator's CRDs. Set it when you
# render manifests without access to the cluster.
trustCRDsExist: false

# Labels for the pods of the operator and of the uninstall Job.
podLabels: {}
# Annotations for the pods of the operator and of the uninstall Job.
podAnnotations: {}
# The PriorityClass of the operator and of the uninstall Job.
priorityClassName: ""
# The node selector of the operator and of the uninstall Job.
nodeSelector: {}
# The tolerations of the operator and of the uninstall Job.
tolerations: []
# The affinity of the operator and of the uninstall Job.
affinity: {}
# The topology spread constraints of the operator's pods.
topologySpreadConstraints: []
# The number of old ReplicaSets that the operator's Deployment retains.
revisionHistoryLimit: 10

# The pod security context of the operator and of the uninstall Job. They run as the image's user, 65532, unless the
# cluster assigns another, as OpenShift does.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault

# The container security context of the operator and of the uninstall Job.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# Additional environment variables for the operator and the uninstall Job, such as `JDK_JAVA_OPTIONS`.
extraEnv: []
# Additional volumes for the operator and the uninstall Job, for example with your own CA certificates.
extraVolumes: []
# Additional volume mounts for the operator and the uninstall Job.
extraVolumeMounts: []
