# Name of all objects of the operator, and its name in their labels.
name: tepui-operator
# The same as other charts call it: nameOverride stands for name in labels and objects, fullnameOverride in objects only.
nameOverride: ""
fullnameOverride: ""

# Namespaces whose Tables and pools the operator looks after; all when empty. It then has rights in these only, several
# releases can divide a cluster among them, and one for all namespaces leaves these alone. They must exist: docs/install.md
# says how to give one up.
watchNamespaces: []

# For all objects and pods of the chart; not for those that the operator makes.
commonLabels: {}
commonAnnotations: {}

# Shared by all charts of an umbrella chart.
global:
  # Registry of images whose repository names none.
  imageRegistry: ""
  # Names, or objects with a name; imagePullSecrets are added.
  imagePullSecrets: []

image:
  repository: tepui/operator
  # The chart's appVersion when empty.
  tag: ""
  # sha256:…, beside the tag.
  digest: ""
  pullPolicy: IfNotPresent

# For pools that say nothing about their image.
storageNode:
  image:
    repository: tepui/storage-node
    # The chart's appVersion when empty.
    tag: ""
    digest: ""
  # Names of Secrets, which must be in the namespace of each pool.
  imagePullSecrets: []

# Objects with the name of a Secret, for the operator's image.
imagePullSecrets: []

# More than one replica needs leaderElection.enabled.
replicas: 1

# Lets replicas agree on one that works while the others stand by. Switch it on or off apart from an upgrade.
leaderElection:
  enabled: false

# Keeps one replica of several running while nodes are drained. Takes minAvailable or maxUnavailable.
podDisruptionBudget:
  enabled: false
  maxUnavailable: 1

resources:
  requests:
    cpu: 100m
    memory: 512Mi
  limits:
    memory: 512Mi

serviceAccount:
  create: true
  # The name of the operator's objects when empty.
  name: ""
  annotations: {}

rbac:
  # Roles and bindings of the operator.
  create: true
  # Those of the whole cluster. An operator with watchNamespaces can do without, if defaultPoolZones tells it the zones.
  # It then gives no new volume to a member whose node is gone.
  clusterRoles: true
  # Adds Tables and StoragePools to the cluster's roles view, edit and admin.
  aggregateClusterRoles: true

service:
  port: 80
  # For the storage nodes of pools with TLS.
  tlsPort: 443
  labels: {}
  annotations: {}

# Names of the zones of pools that the operator makes by itself, 1, 3 or 5. When empty, three of the zones that the labels
# of the cluster's nodes show and whose nodes take pods without tolerations, or one.
defaultPoolZones: []

# Where those pools keep their backups: spec.objectStore of a StoragePool. When empty, they have none. What it refers to,
# such as the Secret with the credentials, must be in each namespace. Pools that there are stay as they are.
# Imports and exports of each new pool are confined to <bucket>/<prefix>/<namespace>.default/, or to the directory
# <namespace>.default of a volume. allowedLocations replaces that: ["exports/{namespace}"], or ["*"] for no confinement.
defaultPoolObjectStore: {}

# What new pools do about clients that do not log in, or may not do what they want, if their spec says nothing: Observe
# lets them pass and names them in the pool's status, Required refuses them, None does not look. It is written into
# spec.authentication of such a pool before it serves. Pools that there are stay as they are.
authentication: Observe

# How long a member waits for a volume that is lost, or on a node that does not exist any more, before it gets a new one.
# Longer than nodes of the cluster take to be replaced or restarted with their disks.
lostVolumeAfter: 10m

# A pool in the release's namespace, made with the chart instead of with the first Table.
defaultPool:
  enabled: false
  name: default
  # The spec of a StoragePool; zones are required.
  spec: {}

# Made only where the cluster has the Prometheus operator: who scrapes the operator, who scrapes the storage nodes of all
# pools, the alerts that docs/monitoring.md explains, and Grafana's dashboards.
serviceMonitor:
  enabled: true
  interval: 30s
  labels: {}

podMonitor:
  enabled: true
  interval: 30s
  labels: {}

prometheusRule:
  enabled: true
  labels: {}

# A ConfigMap for each dashboard, with the labels by which Grafana's sidecar finds them; an annotation may name a folder.
dashboards:
  enabled: true
  labels:
    grafana_dashboard: "1"
  annotations: {}

# Makes them without asking the cluster: for manifests that are rendered without one.
trustCRDsExist: false

# The operator's pods.
podLabels: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
revisionHistoryLimit: 10

# Where the cluster chooses the user (OpenShift), set runAsUser and runAsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault

# Of the container.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# More of the container: variables such as JDK_JAVA_OPTIONS or HTTPS_PROXY, certificates of your own.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
