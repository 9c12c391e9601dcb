{{- /*
Takes the context and a kind of the Prometheus operator, and is empty if the cluster lacks that kind. A cluster lists
each kind that it has, whereas 'helm template --api-versions' may name only the group, which then stands for all kinds.
*/ -}}
{{- define "tepui.hasMonitoringKind" -}}
{{- $group := "monitoring.coreos.com/v1" }}
{{- $kind := printf "%s/%s" $group (last .) }}
{{- with first . }}
{{- $apis := .Capabilities.APIVersions }}
{{- $groupOnly := and (has $group $apis) (not (contains (print $group "/") (join " " $apis))) }}
{{- if or .Values.trustCRDsExist $groupOnly (has $kind $apis) }}true{{ end }}
{{- end }}
{{- end }}
