# Stands in for docker and kubectl, as far as the pages use them. A container is the real image with
# a read-only root, its user and its environment. A pod is what kubernetes.yaml says, on the network
# of the machine 10.0.0.N.
image=/run/image volumes=/run/volumes manifest=/checkout/docs/kubernetes.yaml
declare -A container pod=()
selector=app.kubernetes.io/name=synod domain=synod.shop.svc.cluster.local pod_variables=()

image_says() { cat $image/[0-9a-f]*.json | sed -n "s/.*\"$1\": \[\?\(\"[^]]*\"\).*/\1/p" | tr -d '",'; }

# A named volume begins as a copy of its mount point.
volume() {
  [ -d "$volumes/$1" ] || cp -a "$image/root$2" "$volumes/$1"
  mounts+=("$volumes/$1:$2")
}

# Becomes a command in the image, with the arrays `mounts` and `variables`, on the machine $address.
contained() {
  local one to steps="mount --bind $image/root $image/root; mount --rbind /dev $image/root/dev"
  for one in "${mounts[@]}"; do
    to=${one#*:}
    mkdir -p "$image/root${to%:ro}"
    steps+="; mount --bind $([[ $to != *:ro ]] || echo -r) ${one%%:*} $image/root${to%:ro}"
  done
  local user directory
  read -r user _ < <(image_says User)
  read -r directory < <(image_says WorkingDir)
  exec nsenter "--net=/proc/${holder[$address]:-self}/ns/net" unshare --mount --uts --pid --fork bash -ec "
    $steps; mount -t proc proc $image/root/proc; mount -o remount,bind,ro $image/root; hostname $name
    exec chroot --userspec=$user $image/root sh -c 'cd $directory && exec env -i \"\$@\"' - \"\$@\"" - \
    $(image_says Env) HOSTNAME="$name" JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS" "${variables[@]}" "$@"
}

# Prints the first process of a container. Its parent may have other children, from before `exec`.
first_process() {
  local child
  for child in $(cat "/proc/$1/task/$1/children"); do
    grep -qsE '^NSpid:.*\s1$' "/proc/$child/status" && echo "$child" && return
  done
  return 1
}

terminate() {
  kill "$(await first_process "$1")"
  wait "$1" || true
}

docker() {
  local name=container address=$own mounts=() variables=() program=synod mode=$1 line=("$@")
  shift
  case $mode in
    compose) compose "$@"; return ;;
    load)
      mkdir -p $image/root $volumes
      tar -C $image -xf "$2"
      for layer in $(sed 's/.*Layers//' $image/manifest.json | grep -o '[0-9a-f]*\.tar'); do
        tar -C $image/root --numeric-owner --keep-directory-symlink -xf "$image/$layer"
      done
      mkdir -p $image/root/{dev,proc}
      return
      ;;
    stop) terminate "${container[$1]}" && return ;;
    start) docker "${detached[@]}" && return ;;
    exec) command=("${@:2}") && set -- "${detached[@]:1}" ;;
  esac
  while [[ $1 == -* ]]; do
    case $1 in
      -v) if [[ $2 == /* ]]; then mounts+=("$2"); else volume "${2%%:*}" "${2#*:}"; fi && shift ;;
      -e) variables+=("$2") && shift ;;
      --name) name=$2 && shift ;;
      --entrypoint) program=$2 && shift ;;
      -d) [ "$mode" = exec ] || mode=detach ;;
    esac
    shift
  done
  grep -qF "[\"$1\"]" $image/manifest.json
  shift
  case $mode in
    run) (contained "$program" "$@") ;;
    exec) (contained "${command[@]}") ;;
    detach)
      detached=("${line[@]}")
      contained "$program" "$@" >"/tmp/$name.out" 2>&1 &
      container[$name]=$!
      ;;
  esac
}

# Prints the text below a line of the manifest that ends with a bar: block HEAD [OCCURRENCE]
block() {
  awk -v head="$1 |" -v left="${2:-1}" '
    found && !indent { match($0, /^ */); indent = RLENGTH }
    found { match($0, /^ */); if ($0 != "" && RLENGTH < indent) exit; print substr($0, indent + 1) }
    { line = $0; sub(/^ */, "", line); if (line == head && !--left) found = 1 }' $manifest
}

in_pod() {
  local name=$1 address=10.0.0.${1#synod-} mounts=() variables=() volume path
  shift
  while read -r volume path; do
    case $volume in
      configuration | certificates) mounts+=("$volumes/$volume:$path:ro") ;;
      *) install -d -g 10001 -m 2770 "$volumes/$name-$volume" && mounts+=("$volumes/$name-$volume:$path") ;;
    esac
  done < <(sed -n 's/.*{ name: \(.*\), mountPath: \([^ ,]*\) }/\1 \2/p' $manifest)
  mapfile -t variables < <(
    sed -n 's/"//g; s/$(NAMESPACE)/shop/; s/.*{ name: \(.*\), value: \(.*\) }/\1=\2/p' $manifest
    grep -B1 secretKeyRef $manifest | sed -n "s#.*- name: \(.*\)#\1=$(cat $volumes/password)#p"
  )
  variables+=("${pod_variables[@]}")
  contained "$@"
}

start_pods() {
  for n in $pods; do
    in_pod synod-$n sh -c "$(block -)" >/tmp/pod-$n.out 2>&1 &
    pod[$n]=$!
  done
}

is_ready() { (in_pod "$1" synod-ready) >/dev/null 2>&1; }

# $pods has the numbers of the pods.
kubectl() {
  local file key
  case $* in
    'apply -f docs/kubernetes.yaml')
      mkdir $volumes/configuration
      for file in synod.conf newcomer.conf; do
        block $file: | sed "/{ id = [^$pods\$],/d" >$volumes/configuration/$file
      done
      for n in $pods; do echo "10.0.0.$n synod-$n.$domain synod-$n synod-client"; done |
        tee -a /etc/hosts >$image/root/etc/hosts
      ;;
    'apply -f -') cat ;;
    'get configmap synod -o '*) key=${5#*data.} && key=${key//[\\\}]/} && cat "$volumes/configuration/$key" ;;
    'create secret generic synod-certificates '*)
      for file; do
        [[ $file != --from-file=* ]] || install -D -g 10001 -m 440 -t $volumes/certificates "${file#*=}"
      done
      ;;
    'create secret generic synod '*) cat >$volumes/password ;;
    'get statefulset synod -o jsonpath={.spec.replicas}') wc -w <<<"$pods" ;;
    'get secret synod '*) base64 $volumes/password ;;
    "wait pods -l $selector "*)
      [ ${#pod[@]} != 0 ] || start_pods
      for n in $pods; do await is_ready synod-$n; done
      ;;
    'set env statefulset/synod -c synod '*=*) pod_variables=("$6") ;;
    'set env statefulset/synod -c synod '*-) pod_variables=() ;;
    "delete pods -l $selector")
      for key in $pods; do terminate "${pod[$key]}"; done
      start_pods
      ;;
    'exec -i '*) (in_pod "$3" "${@:5}") ;;
    'exec '*) (in_pod "$2" "${@:4}" </dev/null) ;;
    *) echo "the stand-in for kubectl does not know: $*" >&2 && return 1 ;;
  esac
}
