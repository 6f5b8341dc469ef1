# Stands in for `docker compose -f FILE`. /shared/FILE.json has what `docker-compose config` makes of
# the file. Service N runs on the machine 10.0.0.N, which is 10.0.1.N in the network `replicas`.

# Prints values of the service $name, each with a zero byte after it.
service_says() {
  jq -j ".services[\"$name\"] | $1 | gsub(\"[$][$]\"; \"$\") + \"\\u0000\"" "$project"
}

in_service() {
  local mounts=() variables source target
  install -d -m 1777 "/run/$name-tmp"
  while read -r -d '' source target; do
    volume "$source" "$target"
  done < <(service_says '.volumes[] | "\(.source) \(.target)\(if .read_only then ":ro" else "" end)"')
  mounts+=("/run/$name-tmp:/tmp")
  mapfile -d '' variables < <(service_says '.environment | to_entries[] | "\(.key)=\(.value)"')
  variables+=("SYNOD_JAVA_OPTS=$SYNOD_JAVA_OPTS")
  contained "$@"
}

start_service() {
  local line from to
  if [ -z "${holder[$address]:-}" ]; then
    machine "$address"
    ssh "$address" "ip address add 10.0.1.$n/8 dev eth0"
  fi
  echo "$address $name" >>$image/root/etc/hosts
  echo "10.0.1.$n $(service_says '.networks.replicas.aliases[]?' | tr '\0' ' ')" >>$image/root/etc/hosts
  read -r from to <<<"$(service_says '.ports[] | "\(.published) \(.target)"' | tr -d '\0')"
  mapfile -d '' line < <(service_says '(.entrypoint + .command)[]')
  in_service "${line[@]}" >"/tmp/$name.out" 2>&1 &
  container[$name]=$!
  busybox nc -ll -p "$from" -e busybox nc "$address" "$to" &
  container[$name-port]=$!
}

# Runs the services for whose end the others wait.
run_tasks() {
  local name line address=$own
  for name in $(jq -r '[.services[].depends_on // {} | keys[]] | unique[]' "$project"); do
    mapfile -d '' line < <(service_says '(.entrypoint + .command)[]')
    (in_service "${line[@]}")
  done
}

is_healthy() (
  mapfile -d '' line < <(service_says '.healthcheck.test[1:][]')
  in_service "${line[@]}" >/dev/null 2>&1
)

stop_service() {
  [ -n "${container[$name]}" ] || return 0
  terminate "${container[$name]}"
  kill "${container[$name-port]}"
  container[$name]=
}

# each_service PATTERN COMMAND...
each_service() {
  local name address n=0
  for name in $(jq -r '.services | map_values(select(.ports)) | keys[]' "$project"); do
    n=$((n + 1)) && address=10.0.0.$n
    if [[ $name == $1 ]]; then "${@:2}"; fi
  done
}

compose() {
  local project=/shared/${2##*/}.json
  case $3 in
    up)
      run_tasks
      each_service '*' start_service
      each_service '*' await is_healthy
      ;;
    exec) (each_service "$4" in_service "${@:5}") ;;
    stop | down) each_service "${4:-*}" stop_service ;;
  esac
}
