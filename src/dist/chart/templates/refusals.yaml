{{- /* Mistakes in the values that values.schema.json cannot explain. */}}
{{- $name := include "synod.name" . }}
{{- /* Kubernetes appends 11 characters to the name, for a label of at most 63. */}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,51}$" $name) }}
{{- fail (printf "the name %s must begin with a letter, and have no dot and at most 52 characters" $name) }}
{{- end }}
{{- if and .Values.tls.existingSecret .Values.tls.issuerRef }}
{{- fail "set only one of tls.existingSecret and tls.issuerRef" }}
{{- end }}
{{- if and .Values.tls.perReplica (not .Values.tls.existingSecret) }}
{{- fail "tls.perReplica needs tls.existingSecret" }}
{{- end }}
{{- if and (.Values.metrics.podMonitor).enabled (not .Values.metrics.enabled) }}
{{- fail "metrics.podMonitor needs metrics.enabled" }}
{{- end }}
{{- if and .Release.IsInstall (lookup "v1" "ConfigMap" .Release.Namespace $name) }}
{{- $claims := lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" | toJson }}
{{- if not (regexMatch (printf `"data-%s-[0-9]+"` $name) $claims) }}
{{- fail (printf "an earlier installation has left its list of members, but no volumes. For a new cluster, type: kubectl -n %s delete configmap %s" .Release.Namespace $name) }}
{{- end }}
{{- end }}
