# A pod is evicted, by a drain or for an update, only while all others are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "synod.labels" . }}
