apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: storage
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: tepui-operator
    app.kubernetes.io/name: tepui-storage-node
    tepui.dev/pool: default
  name: default-node
  namespace: shop
  ownerReferences:
  - apiVersion: tepui.dev/v1alpha1
    kind: StoragePool
    blockOwnerDeletion: true
    controller: true
    name: default
    uid: pool-uid
data:
  TEPUI_ADMIN_TOKEN_FILE: /etc/tepui/admin/token
  TEPUI_ALLOWED_MIGRATION_SOURCES: none
  TEPUI_DATA_DIR: /var/lib/tepui
  TEPUI_FORM: operator
  TEPUI_GROUPS: "3"
  TEPUI_MEMBERS: "a/default-a-0.default-members.shop.svc,b/default-b-0.default-members.shop.svc,c/default-c-0.default-members.shop.svc"
  TEPUI_MEMORY_BYTES: "1073741824"
  TEPUI_POOL: default
  TEPUI_PORT_ADMIN: "8020"
  TEPUI_PORT_API: "8000"
  TEPUI_PORT_LAMBDA: "8040"
  TEPUI_PORT_RAFT: "8010"
  TEPUI_PROVISIONING_URL: http://tepui-operator.tepui-system.svc:8080/provisioning/v1/namespaces/shop/pools/default
  TEPUI_REGION: us-east-1
