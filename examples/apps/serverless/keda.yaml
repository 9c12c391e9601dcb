# Scales the function with the sink's lag, and to zero while there are no votes. It needs KEDA, and a Prometheus that
# scrapes the pool.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: vote-counter
spec:
  scaleTargetRef: {name: vote-counter}
  minReplicaCount: 0
  maxReplicaCount: 3 # more than the pool's replication groups times parallelizationFactor would be idle
  cooldownPeriod: 600
  triggers:
    - type: prometheus
      metricType: Value # the lag is not divided by the number of pods
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: >-
          max(tepui_change_delivery_oldest_seconds{namespace="default", tepui_dev_pool="default",
          table="votes", kind="sink", consumer="vote-counter"})
        threshold: "10" # the tolerated lag in seconds
        activationThreshold: "0" # must be at least maximumBatchingWindowInSeconds
    # Keeps a pod while changes are being delivered without lag.
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: >-
          sum(rate(tepui_change_deliveries_total{namespace="default", tepui_dev_pool="default",
          table="votes", kind="sink", consumer="vote-counter"}[5m])) > bool 0
        threshold: "1"
