apiVersion: v2
name: synod
description: A durable, linearizable store that speaks the Redis protocol
type: application
version: 0.9.0
appVersion: 0.9.0
# The job that restarts the pods has a sidecar container.
kubeVersion: ">=1.29.0-0"
