#!/bin/sh
# Prints docs/kubernetes.yaml: the chart without its jobs, and with secrets that the reader makes.
set -eu

rendered=$(helm template synod "$(dirname "$0")/chart" --kube-version 1.29.0 \
  --set replicas=5,jobs.enabled=false,password.existingSecret=synod \
  --set tls.existingSecret=synod-certificates,tls.perReplica=true)

cat <<END
# Five replicas of Synod, in any namespace: see operate/containers.md#without-helm.
# Adapt the name of the image, the size of the volumes, and the memory.
# src/dist/manifest.sh makes this file from the Helm chart.
END
# Versions of Helm differ in the empty lines between documents.
printf '%s\n' "$rendered" | awk '
  /^# Source: / { next }
  /^ *$/ { gap = 1; next }
  { if (gap && /^ /) print ""; gap = 0; print }'
