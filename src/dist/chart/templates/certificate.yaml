{{- if .Values.tls.issuerRef }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
spec:
  secretName: {{ include "synod.tlsSecret" . }}
  issuerRef: {{ toJson .Values.tls.issuerRef }}
  commonName: {{ include "synod.name" . }}-client
  dnsNames: {{- include "synod.hostNames" . | nindent 4 }}
  ipAddresses: [127.0.0.1]
  privateKey: { algorithm: ECDSA, size: 256 }
  # A replica is at both ends of TLS.
  usages: [digital signature, server auth, client auth]
{{- end }}
