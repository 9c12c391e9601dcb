apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "tepui.fullname" . }}
  namespace: {{ .Release.Namespace }}
  {{- include "tepui.metadata" (list . dict dict) | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  revisionHistoryLimit: {{ .Values.revisionHistoryLimit }}
  strategy:
    {{- if .Values.leaderElection.enabled }}
    type: RollingUpdate
    # Set explicitly: defaulted fields would remain after a switch to Recreate, and the API server would reject them.
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    {{- else }}
    # Without leader election, two operators must never run at once.
    type: Recreate
    {{- end }}
  selector:
    matchLabels:
      {{- include "tepui.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- $labels := include "tepui.labels" . | fromYaml }}
        {{- $selector := include "tepui.selector" . | fromYaml }}
        {{- mergeOverwrite $labels (.Values.commonLabels | default dict) (.Values.podLabels | default dict) $selector | toYaml | nindent 8 }}
      {{- with include "tepui.podAnnotations" . }}
      {{- . | nindent 6 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "tepui.serviceAccount" . }}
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
        - name: operator
          image: {{ include "tepui.image" (list . .Values.image) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            - name: TEPUI_NODE_IMAGE
              value: {{ include "tepui.image" (list . .Values.storageNode.image) | quote }}
            {{- with .Values.storageNode.imagePullSecrets }}
            - name: TEPUI_NODE_IMAGE_PULL_SECRETS
              value: {{ join "," . | quote }}
            {{- end }}
            {{- with .Values.watchNamespaces }}
            - name: TEPUI_WATCH_NAMESPACES
              value: {{ join "," . | quote }}
            {{- end }}
            {{- if eq (toString (.Values.defaultPoolTemplate).create) "false" }}
            - name: TEPUI_DEFAULT_POOL_CREATE
              value: "false"
            {{- end }}
            {{- with (.Values.defaultPoolTemplate).spec }}
            {{- /* The JSON escape keeps Kubernetes and Quarkus from expanding $(NAME) and ${name}. */}}
            - name: TEPUI_DEFAULT_POOL_SPEC
              value: {{ toJson . | replace "$" "\\u0024" | quote }}
            {{- end }}
            {{- with .Values.sharedPool }}
            - name: TEPUI_DEFAULT_POOL_SHARED
              value: {{ . | quote }}
            {{- end }}
            {{- with .Values.defaultPoolZones }}
            - name: TEPUI_DEFAULT_POOL_ZONES
              value: {{ join "," . | quote }}
            {{- end }}
            {{- with .Values.defaultPoolObjectStore }}
            - name: TEPUI_DEFAULT_POOL_OBJECT_STORE
              value: {{ toJson . | quote }}
            {{- end }}
            {{- with .Values.defaultPoolRegion }}
            - name: TEPUI_DEFAULT_POOL_REGION
              value: {{ . | quote }}
            {{- end }}
            {{- if eq (toString (.Values.defaultPoolGrowth).enabled) "false" }}
            - name: TEPUI_DEFAULT_POOL_SELF_MANAGED
              value: "false"
            {{- end }}
            - name: TEPUI_DEFAULT_POOL_MAX_CELLS
              value: {{ (.Values.defaultPoolGrowth).maxCells | default 8 | quote }}
            {{- with (.Values.defaultPoolGrowth).maxVolumeSize }}
            - name: TEPUI_DEFAULT_POOL_MAX_VOLUME_SIZE
              value: {{ . | quote }}
            {{- end }}
            {{- with .Values.egress }}
            - name: TEPUI_NODE_EGRESS
              value: {{ toJson . | quote }}
            {{- end }}
            - name: TEPUI_POOL_AUTHENTICATION
              value: {{ .Values.authentication | default "Required" | quote }}
            {{- with .Values.lostVolumeAfter }}
            - name: TEPUI_POOL_LOST_VOLUME_AFTER
              value: {{ . | quote }}
            {{- end }}
            - name: TEPUI_UNDO_PERIOD
              value: {{ kindIs "invalid" .Values.undoPeriod | ternary "7d" .Values.undoPeriod | quote }}
            - name: TEPUI_PROVISIONING_URL
              value: {{ include "tepui.url" . | quote }}
            - name: TEPUI_PROVISIONING_TLS_URL
              value: {{ include "tepui.tlsUrl" . | quote }}
            - name: QUARKUS_HTTP_SSL_PORT
              value: "8443"
            - name: TEPUI_AUTHORITY_SECRET_NAME
              value: {{ include "tepui.authority" . | quote }}
            - name: TEPUI_AUTHORITY_SECRET_NAMESPACE
              value: {{ .Release.Namespace | quote }}
            {{- if .Values.leaderElection.enabled }}
            - name: TEPUI_LEADER_ELECTION_ENABLED
              value: "true"
            - name: TEPUI_LEADER_ELECTION_LEASE_NAME
              value: {{ include "tepui.fullname" . | quote }}
            - name: TEPUI_LEADER_ELECTION_LEASE_NAMESPACE
              value: {{ .Release.Namespace | quote }}
            {{- end }}
            {{- if eq (toString .Values.logFormat) "json" }}
            - name: TEPUI_LOG_FORMAT
              value: "json"
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            - name: https
              containerPort: 8443
              protocol: TCP
          startupProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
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
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- toYaml . | nindent 8 }}
      {{- end }}
