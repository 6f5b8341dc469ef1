# docs/operate/containers.md#kubernetes has the commands around these values.

image:
  # Where you have pushed synod-VERSION-image.tar.
  repository: synod
  # Empty: the version of the chart.
  tag: ""
  # The names of secrets for private registries.
  pullSecrets: []

# 1 to 9. Three survive the failure of one, and five that of two. A greater number adds members.
# A smaller one is refused until you have removed them.
replicas: 3

# The number of replicas at the first start, which must not change. With 0, Helm reads it from the
# cluster. 'helm template' cannot, so set it there before you change 'replicas'.
initialReplicas: 0

# More lines for synod.conf. They override those of the chart. All who may see the pods can read them.
settings: ""

password:
  # A secret with the key 'password'. Empty: the installation makes one.
  existingSecret: ""

tls:
  # Whether clients use TLS. Replicas always do.
  clients: true
  # More host names for a certificate that the chart or cert-manager makes.
  extraNames: []
  # An issuer of cert-manager, such as { name: company, kind: ClusterIssuer }.
  issuerRef: {}
  # A secret with ca.crt, tls.crt and tls.key. Without it and an issuer, the installation makes one.
  existingSecret: ""
  # true: that secret has the files of 'synod certificates' instead.
  perReplica: false

# Without this value the heap is half of the limit of memory, or 1 GiB if there is no limit. Keys
# may take 40 % of the heap.
# javaOptions: -Xmx1g

# The other half is for the JVM, buffers, the page cache and the console. Kubernetes requests as much
# memory as the limit, unless you name less.
resources:
  requests: { cpu: 500m }
  limits: { memory: 2Gi }

# Kubernetes refuses to change these later. An empty class is the default one.
volumes:
  data: { size: 4Gi, storageClass: "" }
  backups: { size: 8Gi, storageClass: "" }

# preferred: pods share a node if there are too few. required: they wait for one of their own.
antiAffinity: preferred
# Each of its keys replaces that of the chart, such as podAntiAffinity.
affinity: {}
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# Further volumes of the pods, and where the container 'synod' mounts them.
extraVolumes: []
extraVolumeMounts: []

# Only replicas reach the ports of replicas.
networkPolicy:
  # false leaves the policy to you: the replicas and jobs need the ports 2551, 2561 and 7001.
  enabled: true
  # Who reaches the client port and the metrics, each as 'from' of a NetworkPolicy, such as
  # [{ podSelector: { matchLabels: { app: shop } } }]. Empty: every source, also in a namespace that
  # denies all by default.
  clients: []
  metrics: []

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }

clusterDomain: cluster.local

metrics:
  enabled: true
  image: quay.io/prometheus/node-exporter:v1.8.2
  # Objects for the Prometheus Operator, with the labels by which your Prometheus selects them.
  podMonitor: { enabled: false, labels: {} }
  # The alarms cover all clusters of a Prometheus, so one release is enough.
  prometheusRule: { enabled: false, labels: {} }

# The jobs that check new values, add members and restart pods.
jobs:
  enabled: true
  # A job gives up after this time. The next upgrade goes on where it has stopped.
  deadlineSeconds: 3600
  kubectlImage: registry.k8s.io/kubectl:v1.34.0
  # For example, to keep the sidecar of a service mesh out.
  podAnnotations: {}
  podLabels: {}
