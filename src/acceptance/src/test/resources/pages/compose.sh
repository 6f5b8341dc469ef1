# The services of both Compose files.
source "$rig/containers.sh"
source "$rig/compose.sh"
network 10.0.0.254
docker load -i /shared/image/synod-*-image.tar

typed {{containers.md#one-replica-in-the-place-of-redis}}
typed {{containers.md#one-replica-in-the-place-of-redis: up}}
same hello "$(redis-cli get greeting)"
typed {{containers.md#one-replica-in-the-place-of-redis: down}}

typed {{containers.md#three-replicas: up .. get}}
says hello
# The network of the clients has no port for replicas.
for number in 2551 2561; do refused 1 ": </dev/tcp/10.0.0.2/$number"; done
typed {{containers.md#three-replicas: down}}
