# expect: endpoint must be an http or https URL without credentials or a query
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  objectStore:
    azure: {account: acme, container: backups, endpoint: "https://acme.blob.core.windows.net/?sig=secret"}
