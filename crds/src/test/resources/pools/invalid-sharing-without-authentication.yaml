# expect: A shared pool must authenticate its clients. Set authentication to Required
apiVersion: tepui.dev/v1alpha1
kind: StoragePool
metadata:
  name: default
spec:
  zones:
  - name: a
  sharing: {namespaceSelector: {}}
