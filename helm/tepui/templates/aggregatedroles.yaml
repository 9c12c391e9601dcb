{{- if and .Values.rbac.create .Values.rbac.clusterRoles .Values.rbac.aggregateClusterRoles }}
{{- $labelPrefix := "rbac.authorization.k8s.io/aggregate-to-" }}
# Extends the default ClusterRoles: view can read Tables, GlobalTables, Backups, BackupSchedules and StoragePools, and
# edit and admin can change them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "tepui.clusterName" . }}-view
  {{- $to := dict (print $labelPrefix "view") "true" (print $labelPrefix "edit") "true" (print $labelPrefix "admin") "true" }}
  {{- include "tepui.metadata" (list . $to dict) | nindent 2 }}
rules:
  - apiGroups: [tepui.dev]
    resources:
      - tables
      - tables/status
      - globaltables
      - globaltables/status
      - storagepools
      - storagepools/status
      - storagepools/scale
      - backups
      - backups/status
      - backupschedules
      - backupschedules/status
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "tepui.clusterName" . }}-edit
  {{- $to := dict (print $labelPrefix "edit") "true" (print $labelPrefix "admin") "true" }}
  {{- include "tepui.metadata" (list . $to dict) | nindent 2 }}
rules:
  - apiGroups: [tepui.dev]
    resources: [tables, globaltables, storagepools, backups, backupschedules]
    verbs: [create, update, patch, delete, deletecollection]
  - apiGroups: [tepui.dev]
    resources: [storagepools/scale]
    verbs: [update, patch]
{{- end }}
