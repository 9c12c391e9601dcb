{{- if and .Values.rbac.create .Values.rbac.clusterRoles }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "tepui.clusterName" . }}
  {{- include "tepui.metadata" (list . dict dict) | nindent 2 }}
rules:
  {{- if not .Values.watchNamespaces }}
  {{- include "tepui.rules" . | nindent 2 }}
  {{- end }}
  {{- include "tepui.clusterRules" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "tepui.clusterName" . }}
  {{- include "tepui.metadata" (list . dict dict) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "tepui.clusterName" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "tepui.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
