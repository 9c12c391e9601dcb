# An application that authenticates with its ServiceAccount and may read and write the table in orders.yaml.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: orders
rules:
  - apiGroups: [tepui.dev]
    resources: [tables/items]
    resourceNames: [orders] # names of Table resources
    verbs: [read, write]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: orders
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: orders
subjects:
  - kind: ServiceAccount
    name: orders
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      serviceAccountName: orders
      securityContext:
        fsGroup: 65532 # so that a non-root process can read the token
      containers:
        - name: application
          image: registry.example.com/orders:1.0
          env:
            - name: AWS_ENDPOINT_URL # the pool's endpoint; from another namespace: http://default.NAMESPACE:8000
              value: http://default:8000
            - name: AWS_ROLE_ARN # the same for every application
              value: arn:aws:iam::000000000000:role/serviceaccount
            - name: AWS_WEB_IDENTITY_TOKEN_FILE
              value: /var/run/secrets/tepui.dev/token
            # SDKs require a region, and read it from different variables. Any region works.
            - {name: AWS_REGION, value: us-east-1}
            - {name: AWS_DEFAULT_REGION, value: us-east-1}
          volumeMounts:
            - name: tepui
              mountPath: /var/run/secrets/tepui.dev
              readOnly: true
      volumes:
        - name: tepui
          projected:
            sources:
              - serviceAccountToken:
                  # Only the pool at the endpoint's host accepts it; from another namespace: tepui.dev/default.NAMESPACE
                  audience: tepui.dev/default
                  expirationSeconds: 3600
                  path: token
