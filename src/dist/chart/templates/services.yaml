# The names of the replicas: synod-N.synod.NAMESPACE.svc.cluster.local.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "synod.name" . }}
  labels: {{ include "synod.labels" . }}
spec:
  clusterIP: None
  # Replicas have to find each other before any of them can serve.
  publishNotReadyAddresses: true
  selector: {{ include "synod.labels" . }}
  ports:
    - { name: clients, port: 7001 }
    - { name: links, port: 2561 }
    - { name: artery, port: 2551 }
---
# For clients: any replica that serves.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "synod.name" . }}-client
  labels: {{ include "synod.labels" . }}
spec:
  selector: {{ include "synod.labels" . }}
  ports:
    - { name: clients, port: 7001 }
