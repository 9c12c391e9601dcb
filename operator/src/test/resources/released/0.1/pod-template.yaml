metadata:
  annotations:
    tepui.dev/configuration-fingerprint: 5bdd810fbc814df7
  labels:
    app.kubernetes.io/component: storage
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: tepui-operator
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
    tepui.dev/zone: a
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values:
            - a
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: tepui-storage-node
              tepui.dev/pool: default
          topologyKey: kubernetes.io/hostname
        weight: 100
  automountServiceAccountToken: false
  containers:
  - env:
    - name: TEPUI_ZONE
      value: a
    - name: TEPUI_NODE
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.name
    - name: TEPUI_ADDRESS
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.podIP
    - name: TEPUI_HOST
      value: $(TEPUI_NODE).default-members.shop.svc
    - name: TEPUI_ACCESS_FILE
      value: /etc/tepui/access/access.json
    envFrom:
    - configMapRef:
        name: default-node
    image: tepui/storage-node:0.1.0
    livenessProbe:
      failureThreshold: 30
      httpGet:
        path: /live
        port: admin
        scheme: HTTP
      periodSeconds: 10
      timeoutSeconds: 10
    name: storage-node
    ports:
    - containerPort: 8000
      name: dynamodb
      protocol: TCP
    - containerPort: 8010
      name: raft
      protocol: TCP
    - containerPort: 8020
      name: admin
      protocol: TCP
    readinessProbe:
      failureThreshold: 2
      httpGet:
        path: /ready
        port: admin
        scheme: HTTP
      periodSeconds: 2
      timeoutSeconds: 10
    resources:
      limits:
        memory: 1Gi
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      readOnlyRootFilesystem: true
    startupProbe:
      failureThreshold: 900
      httpGet:
        path: /live
        port: admin
        scheme: HTTP
      periodSeconds: 1
      timeoutSeconds: 10
    volumeMounts:
    - mountPath: /var/lib/tepui
      name: data
    - mountPath: /etc/tepui/admin
      name: admin
      readOnly: true
    - mountPath: /etc/tepui/access
      name: access
      readOnly: true
    - mountPath: /tmp
      name: tmp
  enableServiceLinks: false
  securityContext:
    fsGroup: 65532
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 65532
    runAsNonRoot: true
    runAsUser: 65532
    seccompProfile:
      type: RuntimeDefault
  terminationGracePeriodSeconds: 60
  volumes:
  - name: admin
    secret:
      defaultMode: 288
      secretName: default-admin
  - name: access
    secret:
      defaultMode: 288
      secretName: default-access
  - emptyDir: {}
    name: tmp
