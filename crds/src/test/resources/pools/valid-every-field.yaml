apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: eu-central-1a
    nodeSelector:
      topology.kubernetes.io/zone: eu-central-1a
      disk: fast
  - name: eu-central-1b
  - name: eu-central-1c
  cells: 2
  autoscaling:
    minCells: 2
    maxCells: 8
  replicationGroups: 24
  region: eu-central-1
  image: example.org/tepui/storage-node:1
  imagePullPolicy: IfNotPresent
  resources:
    requests:
      cpu: 500m
      memory: 2Gi
    limits:
      memory: 2Gi
  storage:
    size: 100Gi
    storageClassName: fast
    whenScaled: Delete
    whenLost: Wait
    growth:
      limit: 400Gi
      atUsedPercent: 75
      byPercent: 50
  timeToLive:
    sweepRate: 500
    paused: true
  quotas:
    table:
      readCapacityUnits: 4000
      writeCapacityUnits: 1000
    pool:
      readCapacityUnits: 20000
      writeCapacityUnits: 5000
  hibernated: true
  accelerator:
    enabled: false
    cache:
      enabled: true
      maxStalenessMillis: 500
  encryption:
    secretRef:
      name: default-encryption
    vault:
      address: https://vault.vault.svc:8200
      key: tepui
      role: tepui
      transitPath: platform/transit
      loginPath: jwt
      namespace: shop
      caBundleRef:
        name: authorities
        key: ca.crt
  authentication: Required
  audit: Items
  allowedMigrationSources: [eu-central-1/Orders, us-east-1/shop-*]
  verificationIntervalHours: 24
  slowRequestMillis: 50
  otlpEndpoint: http://collector.monitoring:4318
  vectorMemoryPercent: 60
  maintenanceWindows:
  - days: [Saturday, Sunday]
    start: "02:30"
    durationMinutes: 120
    timeZone: Europe/Berlin
  tolerations:
  - key: dedicated
    operator: Equal
    value: storage
    effect: NoSchedule
  podAnnotations:
    example.org/scrape: "true"
  podTemplate:
    metadata:
      labels:
        team: shop
        app.kubernetes.io/part-of: shop
      annotations:
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: disk
                operator: In
                values: [nvme]
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                tepui.dev/pool: default
      automountServiceAccountToken: true
      containers:
      - name: storage-node
        env:
        - name: JDK_JAVA_OPTIONS
          value: -XX:+UseZGC
        - name: TEPUI_STREAM_RETENTION_SECONDS
          value: "3600"
        - name: TEPUI_REGIONS_COMPARE_SECONDS
          value: "3600"
        - name: TEPUI_REGIONS_AWAY_SECONDS
          value: "7200"
        - name: NODE_IP
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        envFrom:
        - secretRef:
            name: proxy
        securityContext:
          readOnlyRootFilesystem: false
      dnsConfig:
        options:
        - name: ndots
          value: "1"
      dnsPolicy: ClusterFirst
      hostAliases:
      - ip: 192.0.2.1
        hostnames: [collector]
      imagePullSecrets:
      - name: registry
      nodeSelector:
        kubernetes.io/arch: amd64
      priorityClassName: databases
      runtimeClassName: kata
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1000
      serviceAccountName: shop
      tolerations:
      - operator: Exists
        effect: PreferNoSchedule
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            tepui.dev/pool: default
  serviceTemplate:
    metadata:
      labels:
        team: shop
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internal
    spec:
      allocateLoadBalancerNodePorts: false
      externalTrafficPolicy: Local
      internalTrafficPolicy: Cluster
      ipFamilies: [IPv4]
      ipFamilyPolicy: SingleStack
      loadBalancerClass: example.org/internal
      loadBalancerSourceRanges: [10.0.0.0/8]
      trafficDistribution: PreferClose
      type: LoadBalancer
  peers:
  - region: eu-central-1
    endpoint: tepui.eu.example.com:8030
    caSecretRef:
      name: eu-central-1-ca
  - region: us-east-1
    endpoint: "[2001:db8::1]:443"
    caSecretRef:
      name: us-east-1-ca
  - region: us-west-2
    caSecretRef:
      name: us-west-2-ca
  regionServiceTemplate:
    metadata:
      annotations:
        external-dns.alpha.kubernetes.io/hostname: tepui.eu.example.com
    spec:
      type: NodePort
  objectStore:
    archiveIntervalSeconds: 30
    s3:
      bucket: backups.example
      prefix: tepui/production
      endpoint: https://minio.storage.svc:9000
      region: RegionOne
      pathStyle: true
      caBundleRef:
        name: authorities
        key: bundle.pem
      credentialsSecretRef:
        name: backups
    allowedLocations: [reports, backups.example/shop.default/]
    recovery:
      policy: Restore
      lostPools: [0b7c1d52-6f0e-4a57-9d53-1f6f2b8e4c11]
  tls:
    enabled: true
    names: ["*.orders.example.com", 192.0.2.7]
    plainPort: Closed
