---
# Source: tepui/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tepui-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
---
# Source: tepui/templates/aggregatedroles.yaml
# Whoever may view a namespace sees its Tables, backups and pools, whoever may edit it changes them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tepui-operator-view
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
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
  name: tepui-operator-edit
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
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
  name: tepui-operator
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
rules:
  # The resources; created, changed and deleted for SDKs, a pool for the first Table of a namespace.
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
  # What a pool is made of.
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
  # Their volumes: made larger; one that is lost is let go with the pod that waits for it.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  # Creating one is only ever tried, to know whether a pod of a changed template could run. An annotation brings the files
  # that a pod has from Secrets up to date.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, create, patch, delete]
  # Whether a resource is deleted by itself or with all of its namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  # What the clients of pools may do. It is asked, and stored nowhere.
  - apiGroups: [authorization.k8s.io]
    resources: [localsubjectaccessreviews]
    verbs: [create]
  # Whether the node of a lost volume exists.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # Whether the pod and the ServiceAccount of a client's token still exist. Reviews are not stored.
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  # Which zones there are.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
---
# Source: tepui/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tepui-operator
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: tepui-operator
subjects:
  - kind: ServiceAccount
    name: tepui-operator
    namespace: tepui-system
---
# Source: tepui/templates/service.yaml
# Storage nodes ask for tables here; Prometheus reads /q/metrics.
apiVersion: v1
kind: Service
metadata:
  name: tepui-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
spec:
  selector:
    app.kubernetes.io/name: tepui-operator
    app.kubernetes.io/instance: tepui
  ports:
    - name: http
      port: 80
      targetPort: http
      protocol: TCP
    - name: https
      port: 443
      targetPort: https
      protocol: TCP
---
# Source: tepui/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tepui-operator
  namespace: tepui-system
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: tepui
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: tepui-operator
    app.kubernetes.io/part-of: tepui
    app.kubernetes.io/version: 0.1.0
    helm.sh/chart: tepui-0.1.0
spec:
  replicas: 1
  revisionHistoryLimit: 10
  strategy:
    # Without leader election two operators must never run at once.
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: tepui-operator
      app.kubernetes.io/instance: tepui
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: tepui
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: tepui-operator
        app.kubernetes.io/part-of: tepui
        app.kubernetes.io/version: 0.1.0
        helm.sh/chart: tepui-0.1.0
    spec:
      serviceAccountName: tepui-operator
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: "tepui/operator:0.1.0"
          imagePullPolicy: IfNotPresent
          env:
            - name: TEPUI_NODE_IMAGE
              value: "tepui/storage-node:0.1.0"
            - name: TEPUI_POOL_AUTHENTICATION
              value: "Observe"
            - name: TEPUI_POOL_LOST_VOLUME_AFTER
              value: "10m"
            - name: TEPUI_PROVISIONING_URL
              value: "http://tepui-operator.tepui-system.svc"
            - name: TEPUI_PROVISIONING_TLS_URL
              value: "https://tepui-operator.tepui-system.svc"
            - name: QUARKUS_HTTP_SSL_PORT
              value: "8443"
            - name: TEPUI_AUTHORITY_SECRET_NAME
              value: "tepui-operator-ca"
            - name: TEPUI_AUTHORITY_SECRET_NAMESPACE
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
              memory: 512Mi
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
