apiVersion: v1
kind: Secret
metadata:
  name: keys
stringData:
  key-1: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=
