# A StatefulSet of stand-ins in one zone with its Services, shaped like those the operator makes.
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector: {app: db}
  ports:
    - {name: dynamodb, port: 8000, targetPort: dynamodb}
---
apiVersion: v1
kind: Service
metadata:
  name: db-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: db}
  ports:
    - {name: dynamodb, port: 8000, targetPort: dynamodb}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 0
  serviceName: db-members
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: stand-in
          image: tepui/stand-in:1
          ports:
            - {name: dynamodb, containerPort: 8000}
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}
            - {name: DATA_DIR, value: /var/lib/data}
            - {name: VERSION, value: "1"}
          volumeMounts:
            - {name: data, mountPath: /var/lib/data}
          startupProbe:
            httpGet: {path: /live, port: dynamodb}
            periodSeconds: 1
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /live, port: 8000}
            # One slow response on a busy machine must not restart the process.
            timeoutSeconds: 10
            periodSeconds: 1
            failureThreshold: 1
          readinessProbe:
            httpGet: {path: /ready, port: 8000}
            timeoutSeconds: 3
            periodSeconds: 1
            failureThreshold: 1
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
