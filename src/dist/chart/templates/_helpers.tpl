{{/* The name of the StatefulSet, with which all other names begin. */}}
{{- define "synod.name" -}}
{{ .Release.Name }}{{ if not (contains "synod" .Release.Name) }}-synod{{ end }}
{{- end }}

{{/*
One label tells the releases apart. The selector of a StatefulSet cannot change, so a second label
would keep the chart from taking over a cluster that kubernetes.yaml has made.
*/}}
{{- define "synod.labels" -}}
{ app.kubernetes.io/name: {{ include "synod.name" . }} }
{{- end }}

{{/* Labels or annotations. Kubernetes takes only strings, and --set makes numbers and booleans. */}}
{{- define "synod.strings" -}}
{{- $all := dict }}
{{- range $key, $value := . }}{{ $_ := set $all $key (kindIs "string" $value | ternary $value (toJson $value)) }}{{ end -}}
{{ toJson $all }}
{{- end }}

{{/* The user's labels, and the one by which the chart selects: (list LABELS NAME). */}}
{{- define "synod.labelsWith" -}}
{{- if first . -}}
{{ include "synod.strings" (merge (dict "app.kubernetes.io/name" (last .)) (first .)) }}
{{- else -}}
{ app.kubernetes.io/name: {{ last . }} }
{{- end }}
{{- end }}

{{- define "synod.javaOptions" -}}
{{- if hasKey .Values "javaOptions" }}{{ .Values.javaOptions }}
{{- else if dig "limits" "memory" "" (.Values.resources | default dict) }}-XX:MaxRAMPercentage=50
{{- else }}-Xmx1g
{{- end }}
{{- end }}

{{- define "synod.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- define "synod.passwordSecret" -}}
{{ .Values.password.existingSecret | default (include "synod.name" .) }}
{{- end }}

{{/* cert-manager gets a secret of its own, or it would overwrite that of a running cluster. */}}
{{- define "synod.tlsSecret" -}}
{{- $suffix := empty .Values.tls.issuerRef | ternary "tls" "issued" -}}
{{ .Values.tls.existingSecret | default (printf "%s-%s" (include "synod.name" .) $suffix) }}
{{- end }}

{{- define "synod.secrets" -}}
{{ include "synod.passwordSecret" . }} and {{ include "synod.tlsSecret" . }}
{{- end }}

{{/* The names in the certificate. The first one also covers pods that are added later. */}}
{{- define "synod.hostNames" -}}
{{- $name := include "synod.name" . -}}
{{- $domain := printf "%s.svc.%s" .Release.Namespace .Values.clusterDomain -}}
- "*.{{ $name }}.{{ $domain }}"
- {{ $name }}-client
- {{ $name }}-client.{{ .Release.Namespace }}
- {{ $name }}-client.{{ .Release.Namespace }}.svc
- {{ $name }}-client.{{ $domain }}
- localhost
{{- range .Values.tls.extraNames }}
- {{ quote . }}
{{- end }}
{{- end }}

{{/* Those of the names that a certificate lacks: (list PEM NAMES). DER has each name as it is. */}}
{{- define "synod.missingNames" -}}
{{- $der := regexFind "(?s)CERTIFICATE-----.*?-----" (first .) | trimPrefix "CERTIFICATE" | replace "-" "" | nospace | b64dec }}
{{- range last . }}{{ if not (contains (printf "%c%s" (len .) .) $der) }} {{ . }}{{ end }}{{ end }}
{{- end }}

{{/* The files of all possible replicas, so that a change of their number restarts no pod. */}}
{{- define "synod.certificateFiles" -}}
secretName: {{ include "synod.tlsSecret" . }}
defaultMode: 0440
{{- if not .Values.tls.perReplica }}
items:
  - { key: ca.crt, path: ca.pem }
  {{- range untilStep 1 10 1 }}
  - { key: tls.crt, path: replica-{{ . }}.pem }
  - { key: tls.key, path: replica-{{ . }}.key }
  {{- end }}
{{- end }}
{{- end }}

{{/* What the pods of replicas and of jobs have in common. */}}
{{- define "synod.pod" -}}
# Other Services would add variables whose names begin with SYNOD_.
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "synod.unprivileged" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* The variables with which a replica and the console read the configuration. */}}
{{- define "synod.variables" -}}
- { name: SYNOD_CONF, value: /etc/synod/synod.conf }
- name: NAMESPACE
  valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
- { name: SYNOD_DOMAIN, value: {{ include "synod.name" . }}.$(NAMESPACE).svc.{{ .Values.clusterDomain }} }
{{- end }}
