---
# Source: tepui/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tables
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
  annotations:
    example.org/owner: shop
---
# Source: tepui/templates/aggregatedroles.yaml
# Extends the default ClusterRoles: view can read Tables, GlobalTables, Backups, BackupSchedules and StoragePools, and
# edit and admin can change them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: table-operator-view
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [tepui.dev]
    resources:
      - tables
      - tables/status
      - globaltables
      - globaltables/status
      - storagepools
      - storagepools/status
      - storagepools/scale
      - backups
      - backups/status
      - backupschedules
      - backupschedules/status
    verbs: [get, list, watch]
---
# Source: tepui/templates/aggregatedroles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: table-operator-edit
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [tepui.dev]
    resources: [tables, globaltables, storagepools, backups, backupschedules]
    verbs: [create, update, patch, delete, deletecollection]
  - apiGroups: [tepui.dev]
    resources: [storagepools/scale]
    verbs: [update, patch]
---
# Source: tepui/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: table-operator
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
rules:
  # The operator also creates, updates and deletes these resources for SDK calls, and creates default pools.
  - apiGroups: [tepui.dev]
    resources: [tables, storagepools, backups, backupschedules]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [tepui.dev]
    resources: [tables/status, globaltables/status, storagepools/status, backups/status, backupschedules/status]
    verbs: [get, update, patch]
  - apiGroups: [tepui.dev]
    resources: [globaltables]
    verbs: [get, list, watch]
  - apiGroups: [tepui.dev]
    resources: [tables/finalizers, storagepools/finalizers, backupschedules/finalizers]
    verbs: [update]
  # The objects that make up a pool.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [""]
    resources: [services, configmaps, secrets]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, update, patch, delete]
  # To label, expand and reattach volumes, and to delete the PVC of a lost or replaced volume.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  # Pods are created only as a dry run, to validate a changed template. Patching an annotation refreshes a pod's mounted
  # Secrets. A pod that waits for a lost volume is deleted with its PVC.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, create, patch, delete]
  # To detect that a resource is being deleted together with its namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Events are listed to report why a pool cannot grow.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch, list]
  # To authorize the clients of pools. Reviews are not stored.
  - apiGroups: [authorization.k8s.io]
    resources: [localsubjectaccessreviews]
    verbs: [create]
  # To keep the data of a resource that is being deleted together with its CRD.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [tables.tepui.dev, backups.tepui.dev, storagepools.tepui.dev]
    verbs: [get]
  # To check whether the node of a volume still exists, to label the members' volumes, and to keep them after the deletion
  # of their PVCs or namespace.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, patch]
  # To check that a new class can provide volumes before any is deleted.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  # To check whether the pod and the ServiceAccount of a client's token still exist. Reviews are not stored.
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  # To discover the cluster's zones, and the tenants of shared pools.
  - apiGroups: [""]
    resources: [nodes, namespaces]
    verbs: [list]
---
# Source: tepui/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: table-operator
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: table-operator
subjects:
  - kind: ServiceAccount
    name: tables
    namespace: tepui-system
---
# Source: tepui/templates/leaderelection.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: table-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list, watch, create, update, patch]
---
# Source: tepui/templates/leaderelection.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: table-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: table-operator
subjects:
  - kind: ServiceAccount
    name: tables
    namespace: tepui-system
---
# Source: tepui/templates/service.yaml
# Storage nodes forward table management requests to this Service, and Prometheus scrapes /q/metrics.
apiVersion: v1
kind: Service
metadata:
  name: table-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
spec:
  selector:
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/instance: tepui
  ports:
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
      appProtocol: http
    - name: https
      port: 443
      targetPort: https
      protocol: TCP
      appProtocol: https
---
# Source: tepui/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: table-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
spec:
  replicas: 2
  revisionHistoryLimit: 10
  strategy:
    type: RollingUpdate
    # Set explicitly: defaulted fields would remain after a switch to Recreate, and the API server would reject them.
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: table-operator
      app.kubernetes.io/instance: tepui
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: tepui
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: table-operator
        app.kubernetes.io/part-of: tepui
        app.kubernetes.io/version: 0.1.0
        helm.sh/chart: tepui-0.1.0
      annotations:
        example.org/scrape: "true"
    spec:
      serviceAccountName: tables
      imagePullSecrets:
        - name: registry
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: "registry.example.org/tepui/operator:1"
          imagePullPolicy: Always
          env:
            - name: TEPUI_NODE_IMAGE
              value: "registry.example.org/tepui/storage-node:1"
            - name: TEPUI_DEFAULT_POOL_SPEC
              value: "{\"podAnnotations\":{\"example.com/name\":\"\\u0024(NAME)\"},\"tls\":{}}"
            - name: TEPUI_DEFAULT_POOL_ZONES
              value: "a,b,c"
            - name: TEPUI_DEFAULT_POOL_OBJECT_STORE
              value: "{\"s3\":{\"bucket\":\"backups\",\"region\":\"eu-central-1\"}}"
            - name: TEPUI_DEFAULT_POOL_MAX_CELLS
              value: "8"
            - name: TEPUI_POOL_AUTHENTICATION
              value: "Required"
            - name: TEPUI_POOL_LOST_VOLUME_AFTER
              value: "1h"
            - name: TEPUI_UNDO_PERIOD
              value: "0"
            - name: TEPUI_PROVISIONING_URL
              value: "http://table-operator.tepui-system.svc:8080"
            - name: TEPUI_PROVISIONING_TLS_URL
              value: "https://table-operator.tepui-system.svc"
            - name: QUARKUS_HTTP_SSL_PORT
              value: "8443"
            - name: TEPUI_AUTHORITY_SECRET_NAME
              value: "table-operator-ca"
            - name: TEPUI_AUTHORITY_SECRET_NAMESPACE
              value: "tepui-system"
            - name: TEPUI_LEADER_ELECTION_ENABLED
              value: "true"
            - name: TEPUI_LEADER_ELECTION_LEASE_NAME
              value: "table-operator"
            - name: TEPUI_LEADER_ELECTION_LEASE_NAMESPACE
              value: "tepui-system"
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            - name: https
              containerPort: 8443
              protocol: TCP
          startupProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "1"
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - key: dedicated
          operator: Exists
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: table-operator
              topologyKey: kubernetes.io/hostname
            weight: 1
---
# Source: tepui/templates/storagepool.yaml
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: table-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
  annotations:
    helm.sh/resource-policy: keep
spec:
  storage:
    size: 50Gi
  zones:
  - name: a
  - name: b
  - name: c
