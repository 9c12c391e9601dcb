# expect: proxy must be http://host:port, without credentials
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  egress: {proxy: "http://user:password@proxy.example.com:3128"}
