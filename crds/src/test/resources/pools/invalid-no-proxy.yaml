# expect: an entry must be one domain, IP address or CIDR block
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  egress: {noProxy: ["a.example,b.example"]}
