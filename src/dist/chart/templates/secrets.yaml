{{- /*
The installation makes each secret that is missing. As hooks they are no part of the release, so no
upgrade, rollback or uninstallation changes them. They stay, as the volumes do.
*/}}
{{- define "synod.newSecret" -}}
{{- $name := last . -}}
{{- with first . -}}
{{- /* A cluster answers with a list, even with an empty one. */ -}}
{{- if not (lookup "v1" "Service" .Release.Namespace "") -}}
{{- fail "without access to the cluster, each run would make other secrets: set password.existingSecret, and tls.existingSecret or tls.issuerRef. For a preview, use --dry-run=server" -}}
{{- else if .Release.IsUpgrade -}}
{{- fail (printf "the secret %s is missing, and a new one would lock the clients out: create it again, or name yours as existingSecret" $name) -}}
{{- end -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{ include "synod.labels" . }}
  annotations:
    helm.sh/hook: pre-install
    helm.sh/hook-weight: "-1"
{{- end }}
{{- end }}

{{- $password := include "synod.passwordSecret" . }}
{{- if not (or .Values.password.existingSecret (lookup "v1" "Secret" .Release.Namespace $password)) }}
---
{{ include "synod.newSecret" (list . $password) }}
data:
  password: {{ randAlphaNum 32 | b64enc }}
{{- end }}

{{- $tls := include "synod.tlsSecret" . }}
{{- if not (or .Values.tls.existingSecret .Values.tls.issuerRef (lookup "v1" "Secret" .Release.Namespace $tls)) }}
---
{{ include "synod.newSecret" (list . $tls) }}
{{- $days := 3650 }}
{{- $authority := genCA (printf "%s authority" (include "synod.name" .)) $days }}
{{- $hosts := include "synod.hostNames" . | fromYamlArray }}
{{- $own := genSignedCert (include "synod.name" .) (list "127.0.0.1") $hosts $days $authority }}
type: kubernetes.io/tls
data:
  ca.crt: {{ b64enc $authority.Cert }}
  tls.crt: {{ b64enc $own.Cert }}
  tls.key: {{ b64enc $own.Key }}
{{- end }}
