apiVersion: v1
kind: Secret
metadata:
  annotations:
    tepui.dev/session-keys-since: 2026-12-24T08:00:00Z
  labels:
    app.kubernetes.io/component: storage
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: tepui-operator
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
  name: default-access
  namespace: shop
  ownerReferences:
  - apiVersion: tepui.dev/v1alpha1
    kind: StoragePool
    blockOwnerDeletion: true
    controller: true
    name: default
    uid: pool-uid
data:
  access.json: ewogICJhdXRoZW50aWNhdGlvbiIgOiAiT2JzZXJ2ZSIsCiAgImtleXMiIDogWyB7CiAgICAiaWQiIDogIkFLSUFIR04zWjJDVkdGVko3NU9SIiwKICAgICJzZWNyZXQiIDogInBhSTZPZmUrQzl0azRYdGg3RG1rRW9zZjZjaTJ1cTJ6alpIbGxTN0wiLAogICAgInNvdXJjZSIgOiAibWFkZS11aWQiCiAgfSBdLAogICJzZXNzaW9uS2V5cyIgOiBbIHsKICAgICJudW1iZXIiIDogMSwKICAgICJrZXkiIDogImMvVk8zZFJjQzRKcXo4eVJQUFY0am5pNHVmNmNCUlY3ck9QVC9qT1FyQ0U9IgogIH0gXSwKICAiaXNzdWVycyIgOiBbIHsKICAgICJpc3N1ZXIiIDogImh0dHBzOi8va3ViZXJuZXRlcy5kZWZhdWx0LnN2YyIsCiAgICAiYXVkaWVuY2UiIDogInRlcHVpLmRldiIsCiAgICAia2V5cyIgOiB7CiAgICAgICJrZXlzIiA6IFsgXQogICAgfQogIH0gXSwKICAiYXVkaWVuY2VzIiA6IFsgInRlcHVpLmRldi9kZWZhdWx0LnNob3AiIF0KfQ==
type: Opaque
