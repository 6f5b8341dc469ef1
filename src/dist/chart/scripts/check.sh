# Refuses values that would harm the cluster, before Helm changes anything. SETTINGS has the new
# configuration, and the file SYNOD_CONF the present one.
set -eu

refuse() {
  printf '%s\n' "$@" 'Nothing was changed.' >&2
  exit 1
}

initial_members() { grep -c '{ id = [0-9]*,' "$1"; }

new=$(mktemp)
printf '%s\n' "$SETTINGS" >"$new"
listed=$(initial_members "$new")
if [ -e "$CERTIFICATES/ca.pem" ]; then
  # shellcheck disable=SC2046 # the initial members that have a pod
  set -- preflight $(seq "$listed" | head -n "$REPLICAS")
else
  # cert-manager makes its secret after this job, so only the settings can be checked.
  set -- exec help
fi
SYNOD_CONF=$new SYNOD_JAVA_OPTS=$OPTIONS synod "$@" >/dev/null ||
  refuse 'Synod cannot start with these values.'

if [ ! -e "$SYNOD_CONF" ]; then
  # A new cluster waits for its initial members, and a sole one with peers only joins.
  if [ "$listed" -gt "$REPLICAS" ] || { [ "$listed" = 1 ] && [ "$REPLICAS" != 1 ]; }; then
    refuse "A new cluster cannot start like this: set initialReplicas to $REPLICAS."
  fi
  exit 0
fi
initial=$(initial_members "$SYNOD_CONF")
[ "$listed" = "$initial" ] ||
  refuse "This cluster began with $initial replicas: set initialReplicas to $initial."

if ! members=$(synod exec members); then
  # This job has the new secrets. The Service takes a connection only if a pod is ready.
  present=$(cat "${SYNOD_CONF%/*}/secrets" 2>/dev/null) || present=$SECRETS
  if [ "$present" != "$SECRETS" ] && nc -w 3 "$NAME-client" 7001 -e true; then
    refuse "The store serves with the secrets $present, and $SECRETS give no access to it." \
      'Check their names. For another authority, uninstall and install again: the data stay.'
  fi
  # An upgrade may be what repairs the cluster, so only the loss of pods is refused.
  pods=$(cat "${SYNOD_CONF%/*}/pods" 2>/dev/null) || pods=$initial
  [ "$REPLICAS" -ge "$pods" ] ||
    refuse "The members are unknown, so all $pods pods have to stay: set replicas to $pods."
  exit 0
fi
surplus=$(echo "$members" | awk -v last="$REPLICAS" '/^ *[0-9]+ / && $1 > last { printf " %s", $1 }')
[ -z "$surplus" ] ||
  refuse "With replicas=$REPLICAS, the members$surplus would lose their pods. Remove them first:" \
    "  kubectl -n $NAMESPACE exec $NAME-1 -- synod exec 'member remove$surplus'"
