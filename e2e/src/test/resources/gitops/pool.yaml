# Written as people write, and not as a program would: units, order, empty lists. None of it may come out different.
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
  namespace: shop
  labels:
    app.kubernetes.io/part-of: shop
  annotations:
    argocd.argoproj.io/tracking-id: shop:tepui.dev/StoragePool:shop/default
spec:
  zones:
  - name: c
  - name: a
    nodeSelector: {topology.kubernetes.io/zone: a}
  - name: b
    nodeSelector: {}
  resources:
    requests: {memory: 1024Mi, cpu: "0.5"}
    limits: {memory: 1024Mi}
  storage:
    size: 20480Mi
  maintenanceWindows:
  - days: [Sunday, Saturday]
    start: "02:00"
    durationMinutes: 60
  tolerations: []
  podAnnotations: {example.org/scrape: "true"}
  authentication: Required
  encryption: {secretRef: {name: keys}}
  objectStore: {volumeClaim: {claimName: objects}}
  peers:
  - {region: us-east-1, caSecretRef: {name: us}}
  - caSecretRef: {name: eu}
    region: eu-west-1
    endpoint: Tepui.eu.example.com:443
  regionServiceTemplate:
    spec: {type: NodePort}
  podTemplate:
    metadata:
      labels: {team: shop, empty: ""}
      annotations: {sidecar.istio.io/inject: "false"}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: disk, operator: Exists}]
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 1
            preference:
              matchExpressions: [{key: generation, operator: Gt, values: ["4"]}]
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {tepui.dev/pool: default}}
      automountServiceAccountToken: false
      containers:
      - name: storage-node
        env:
        - {name: JDK_JAVA_OPTIONS, value: "-Xlog:gc -XX:+UseG1GC"}
        - {name: HTTPS_PROXY, value: ""}
        - name: NODE_IP
          valueFrom: {fieldRef: {fieldPath: status.hostIP}}
        - name: MEMORY
          valueFrom: {resourceFieldRef: {resource: limits.memory}}
        - name: MEMORY_MIB
          valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
        - name: PASSWORD
          valueFrom: {secretKeyRef: {name: proxy, key: password, optional: true}}
        envFrom:
        - prefix: PROXY_
          configMapRef: {name: proxy, optional: true}
        - secretRef: {name: proxy, optional: false}
        securityContext:
          capabilities: {add: [SYS_PTRACE]}
      dnsConfig:
        options: [{name: ndots, value: "1"}, {name: edns0}]
        searches: [example.org]
      dnsPolicy: ClusterFirst
      hostAliases:
      - {ip: 192.0.2.1, hostnames: [collector]}
      imagePullSecrets: [{name: registry}, {name: mirror}]
      nodeSelector: {kubernetes.io/arch: amd64}
      priorityClassName: system-cluster-critical
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 0
        supplementalGroups: [4000]
        seLinuxOptions: {level: "s0:c1,c2"}
        sysctls: [{name: net.ipv4.tcp_keepalive_time, value: "60"}]
      serviceAccountName: shop
      tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {tepui.dev/pool: default}}
  serviceTemplate:
    metadata:
      labels: {team: shop}
      annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: internal}
    spec:
      type: LoadBalancer
      allocateLoadBalancerNodePorts: false
      externalTrafficPolicy: Local
      internalTrafficPolicy: Cluster
      ipFamilies: [IPv4]
      ipFamilyPolicy: SingleStack
      loadBalancerClass: example.org/internal
      loadBalancerSourceRanges: [10.0.0.0/8]
      trafficDistribution: PreferClose
