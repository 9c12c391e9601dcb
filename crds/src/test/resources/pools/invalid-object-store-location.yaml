# expect: an allowed location must be bucket, bucket/folder or *
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  objectStore:
    volumeClaim: {claimName: backups}
    allowedLocations: ["s3://reports/shop"]
