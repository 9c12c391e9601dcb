{{- /* What the operator may do in the namespaces that it watches. */ -}}
{{- define "tepui.rules" -}}
# The resources; created, changed and deleted for SDKs, a pool for the first Table of a namespace.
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
# What a pool is made of.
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
# Their volumes: made larger; one that is lost is let go with the pod that waits for it.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, patch, delete]
# Creating one is only ever tried, to know whether a pod of a changed template could run. An annotation brings the files
# that a pod has from Secrets up to date.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, create, patch, delete]
# Whether a resource is deleted by itself or with all of its namespace.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# What the clients of pools may do. It is asked, and stored nowhere.
- apiGroups: [authorization.k8s.io]
  resources: [localsubjectaccessreviews]
  verbs: [create]
{{- end }}

{{- /* What belongs to no namespace. */ -}}
{{- define "tepui.clusterRules" -}}
# Whether the node of a lost volume exists.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
# Whether the pod and the ServiceAccount of a client's token still exist. Reviews are not stored.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
# Which zones there are.
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
{{- end }}
