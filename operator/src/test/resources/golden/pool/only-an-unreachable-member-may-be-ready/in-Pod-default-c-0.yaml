apiVersion: v1
kind: Pod
metadata: {name: default-c-0, namespace: shop}
status:
  phase: Running
  conditions: [{type: Ready, status: "True"}]
