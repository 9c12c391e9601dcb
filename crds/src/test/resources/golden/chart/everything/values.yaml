# Enables every optional object and overrides every name.
name: table-operator
image:
  repository: registry.example.org/tepui/operator
  tag: "1"
  pullPolicy: Always
storageNode:
  image:
    repository: registry.example.org/tepui/storage-node
    tag: "1"
imagePullSecrets:
  - name: registry
replicas: 2
leaderElection:
  enabled: true
resources:
  limits:
    cpu: "1"
    memory: 1Gi
serviceAccount:
  name: tables
  annotations:
    example.org/owner: shop
service:
  port: 8080
defaultPoolTemplate:
  spec: {tls: {}, podAnnotations: {example.com/name: $(NAME)}}
defaultPoolZones: [a, b, c]
defaultPoolObjectStore:
  s3:
    bucket: backups
    region: eu-central-1
lostVolumeAfter: 1h
undoPeriod: 0
authentication: Required
defaultPool:
  enabled: true
  spec:
    zones:
      - name: a
      - name: b
      - name: c
    storage:
      size: 50Gi
podAnnotations:
  example.org/scrape: "true"
nodeSelector:
  kubernetes.io/os: linux
tolerations:
  - key: dedicated
    operator: Exists
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 1
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: table-operator
