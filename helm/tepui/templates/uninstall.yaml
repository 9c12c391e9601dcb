{{- /*
This Job removes the operator's finalizers from Tables, Backups and StoragePools. Without the operator, they would block
the deletion of these resources and of their namespaces forever. The resources, pools and data remain.
*/ -}}
{{- if .Values.rbac.create }}
{{- $name := printf "%s-uninstall" (include "tepui.fullname" .) }}
{{- $hook := dict "helm.sh/hook" "post-delete" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $first := merge (dict "helm.sh/hook-weight" "-1") $hook }}
{{- $labels := dict "app.kubernetes.io/name" $name "app.kubernetes.io/component" "uninstall" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  {{- include "tepui.metadata" (list . $labels $first) | nindent 2 }}
{{- /* Grants permissions cluster-wide, or in each watched namespace. */ -}}
{{- range .Values.watchNamespaces | default (list "") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "ClusterRole" "Role" (empty .) }}
metadata:
  name: {{ $name }}
  {{- with . }}
  namespace: {{ . }}
  {{- end }}
  {{- include "tepui.metadata" (list $ $labels $first) | nindent 2 }}
rules:
  - apiGroups: [tepui.dev]
    resources: [tables, storagepools, backups]
    verbs: [get, list, patch]
  {{- if empty . }}
  # To skip the namespaces that other operators have claimed with a ConfigMap.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [list]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "ClusterRoleBinding" "RoleBinding" (empty .) }}
metadata:
  name: {{ $name }}
  {{- with . }}
  namespace: {{ . }}
  {{- end }}
  {{- include "tepui.metadata" (list $ $labels $first) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ ternary "ClusterRole" "Role" (empty .) }}
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  {{- include "tepui.metadata" (list . $labels $hook) | nindent 2 }}
spec:
  backoffLimit: 3
  # Shorter than Helm's timeout, so that Helm reports a failed Job, for example if the image cannot be pulled.
  activeDeadlineSeconds: 240
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        {{- mergeOverwrite (include "tepui.labels" . | fromYaml) (.Values.commonLabels | default dict) (.Values.podLabels | default dict) $labels | toYaml | nindent 8 }}
      {{- with include "tepui.podAnnotations" . }}
      {{- . | nindent 6 }}
      {{- end }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}
      {{- with include "tepui.pullSecrets" . }}
      imagePullSecrets:
        {{- trim . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      securityContext:
        {{- include "tepui.podSecurityContext" . | nindent 8 }}
      containers:
        - name: release
          image: {{ include "tepui.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: {{ concat (list "release") (.Values.watchNamespaces | default list) | toJson }}
          {{- with .Values.extraEnv }}
          env:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
