# Adds new pods to the members, restarts outdated pods, and ends when all are new and ready.
#
# It only asks for evictions, and the disruption budget decides. Kubernetes evicts a ready pod only
# while all others are ready. So a pod that is down comes first, and a new pod that does not get
# ready stops the update. The script keeps no state, and the deadline of the job bounds it.
set -eu

pods=api/v1/namespaces/$NAMESPACE/pods

# The container 'api' adds TLS and the token of the job.
api() {
  path=$1
  shift
  timeout 20 wget -q -Y off -O - "$@" "http://127.0.0.1:8001/$path"
}

# Prints a field of the metadata, spec or status of the StatefulSet.
field() { printf '%s\n' "$state" | sed -n "s/^    \"$1\": \"\{0,1\}\([^\",]*\).*/\1/p"; }

# Fails until the controller has seen the newest StatefulSet.
observe() {
  state=$(api "apis/apps/v1/namespaces/$NAMESPACE/statefulsets/$NAME?pretty=true") || return
  [ "$(field observedGeneration)" = "$(field generation)" ] || return
  labels="app.kubernetes.io/name=$NAME,controller-revision-hash!=$(field updateRevision)"
  list=$(api "$pods?pretty=true&labelSelector=$labels") || return
  outdated=$(printf '%s\n' "$list" |
    sed -n 's|^ *"statefulset.kubernetes.io/pod-name": "\([^"]*\).*|\1|p' | paste -sd ' ' -)
  ready=$(field readyReplicas)
}

evict() {
  api "$pods/$1/eviction" --header 'Content-Type: application/json' --post-data \
    "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

# Synod refuses the change until all newcomers have caught up.
add_members() {
  members=$(synod exec members) || return
  newcomers=
  for id in $(seq "$REPLICAS"); do
    echo "$members" | grep -q "^ *$id " ||
      newcomers="$newcomers $id $NAME-$id.$SYNOD_DOMAIN 2551 2561 7001"
  done
  [ -z "$newcomers" ] || synod exec "member add$newcomers"
}

report() {
  [ "$1" = "${reported:-}" ] || echo "$1"
  reported=$1
}

# The container 'api' may not listen yet, which is no error.
api version >/dev/null 2>&1 || sleep 2

all_are_members=false
while :; do
  if observe; then
    report "${ready:-0} of $REPLICAS pods are ready; to restart: ${outdated:-none}"
    [ "$ready $(field updatedReplicas)" != "$REPLICAS $REPLICAS" ] || exit 0
    if [ "${ready:-0}" != 0 ] && ! $all_are_members && add_members; then
      all_are_members=true
    fi
    for pod in $outdated; do
      if evict "$pod" >/dev/null 2>&1; then break; fi
    done
  fi
  sleep 2
done
