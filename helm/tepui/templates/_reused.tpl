{{- /*
'helm upgrade --reuse-values' uses the defaults of the previous release, so values that were added later are missing.
These templates fall back to the defaults in values.yaml.
*/ -}}

{{- /* Empty if the chart must not create ClusterRoles. */ -}}
{{- define "tepui.clusterRoles" -}}
{{- if and .Values.rbac.create (ne (toString .Values.rbac.clusterRoles) "false") }}true{{ end }}
{{- end }}

{{- define "tepui.podSecurityContext" -}}
{{- if hasKey .Values "podSecurityContext" }}
{{- /* Helm keeps a null that removes no default. */}}
{{- $context := dict }}
{{- range $key, $value := .Values.podSecurityContext }}
{{- if not (kindIs "invalid" $value) }}{{ $_ := set $context $key $value }}{{ end }}
{{- end }}
{{- toYaml $context }}
{{- else -}}
runAsNonRoot: true
seccompProfile:
  type: RuntimeDefault
{{- end }}
{{- end }}

{{- define "tepui.securityContext" -}}
{{- if hasKey .Values "securityContext" }}
{{- toYaml .Values.securityContext }}
{{- else -}}
allowPrivilegeEscalation: false
capabilities:
  drop:
  - ALL
readOnlyRootFilesystem: true
{{- end }}
{{- end }}

{{- /* Empty for the default format, which needs no environment variable. */ -}}
{{- define "tepui.logFormat" -}}
{{- if ne (.Values.logFormat | default "text") "text" }}{{ .Values.logFormat }}{{ end }}
{{- end }}

{{- /* Falls back to 8443 if the HTTP port has the same number, because a Service rejects duplicate ports. */ -}}
{{- define "tepui.tlsPort" -}}
{{- $port := int (.Values.service.tlsPort | default 443) -}}
{{- ternary 8443 $port (eq $port (int .Values.service.port)) -}}
{{- end }}
