# Only replicas reach the ports of replicas.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
spec:
  podSelector:
    matchLabels: {{ include "synod.labels" . }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 7001
        - port: 9100
    - ports:
        - port: 2561
        - port: 2551
      from:
        - podSelector:
            matchLabels: {{ include "synod.labels" . }}
