apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  objectStore:
    gcs: {bucket: acme_backups, prefix: tepui}
  egress:
    proxy: "http://[fd00::1]:3128"
    noProxy: [.corp.example, 203.0.113.0/24, "2001:db8::/32"]
    caBundleRef: {name: cas}
  autoscaling: {minCells: 1, maxCells: 8, selfManaged: true, zones: 3}
