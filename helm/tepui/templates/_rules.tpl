{{- /* The operator's permissions in the namespaces that it watches. */ -}}
{{- define "tepui.rules" -}}
# The operator also creates, updates and deletes these resources for SDK calls, and creates default pools.
- apiGroups: [tepui.dev]
  resources: [tables, storagepools, backups, backupschedules]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [tepui.dev]
  resources: [tables/status, globaltables/status, storagepools/status, backups/status, backupschedules/status]
  verbs: [get, update, patch]
- apiGroups: [tepui.dev]
  resources: [globaltables]
  verbs: [get, list, watch]
- apiGroups: [tepui.dev]
  resources: [tables/finalizers, storagepools/finalizers, backupschedules/finalizers]
  verbs: [update]
# The objects that make up a pool.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [""]
  resources: [services, configmaps, secrets]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, update, patch, delete]
# To label, expand and reattach volumes, and to delete the PVC of a lost or replaced volume.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
# Pods are created only as a dry run, to validate a changed template. Patching an annotation refreshes a pod's mounted
# Secrets. A pod that waits for a lost volume is deleted with its PVC.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, create, patch, delete]
# To detect that a resource is being deleted together with its namespace.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
# Events are listed to report why a pool cannot grow.
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch, list]
# To authorize the clients of pools. Reviews are not stored.
- apiGroups: [authorization.k8s.io]
  resources: [localsubjectaccessreviews]
  verbs: [create]
{{- end }}

{{- /* The operator's permissions on cluster-scoped resources. */ -}}
{{- define "tepui.clusterRules" -}}
# To keep the data of a resource that is being deleted together with its CRD.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [tables.tepui.dev, backups.tepui.dev, storagepools.tepui.dev]
  verbs: [get]
# To check whether the node of a volume still exists, to label the members' volumes, and to keep them after the deletion
# of their PVCs or namespace.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get, list, patch]
# To check that a new class can provide volumes before any is deleted.
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get]
# To check whether the pod and the ServiceAccount of a client's token still exist. Reviews are not stored.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
# To discover the cluster's zones, and the tenants of shared pools.
- apiGroups: [""]
  resources: [nodes, namespaces]
  verbs: [list]
{{- end }}
