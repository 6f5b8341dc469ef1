# Further machines, which ssh and scp reach. Each is a copy of the root with a network and processes
# of its own. The script itself runs on the machine $own. hostN is 10.0.0.N.
declare -A holder=()
own=127.0.0.1

hostname localhost
ip link set lo up

network() {
  own=$1
  ip link add name bridge type bridge
  ip address add "$own/8" dev bridge
  ip link set bridge up
}

root_of() {
  local address=${1/#host/10.0.0.}
  [ "$address" = "$own" ] || echo "/run/machines/$address/root"
}

machine() {
  local root port=port-${#holder[@]}
  root=$(root_of "$1")
  mkdir -p "${root%/root}"
  copy_root /original "${root%/root}"
  unshare --net --pid --fork bash -c \
    "mount -t proc proc $root/proc; while :; do sleep 1000; done" &
  holder[$1]=$!
  await test -e "$root/proc/1"
  ip link add name "$port" type veth peer name eth0 netns "${holder[$1]}"
  ip link set "$port" master bridge up
  ssh "$1" "ip address add $1/8 dev eth0; ip link set eth0 up; ip link set lo up"
}

ssh() {
  local address=${1/#host/10.0.0.}
  shift
  if [ "$address" = "$own" ]; then
    (cd && bash -ec "$*")
  else
    local spaces=/proc/${holder[$address]}/ns
    nsenter --net="$spaces/net" --pid="$spaces/pid_for_children" \
      chroot "$(root_of "$address")" env -C /root bash -ec "$*"
  fi
}

scp() {
  local argument arguments=()
  for argument; do
    case $argument in
      *:/*) argument=$(root_of "${argument%%:*}")${argument#*:} ;;
      *:*) argument=$(root_of "${argument%%:*}")/root/${argument#*:} ;;
    esac
    arguments+=("$argument")
  done
  cp "${arguments[@]}"
}

# Prints the setting `replicas` for ID=ADDRESS...
replicas() {
  local one
  echo 'replicas = ['
  for one; do
    echo "{ id = ${one%=*}, host = ${one#*=}, artery-port = 2551, link-port = 2561, client-port = 7001 }"
  done
  echo ']'
}

# All machines share the class-data archives of these run directories.
share_archives() {
  local run
  for run; do
    mkdir -p /shared/archives "$run/archives"
    mount --bind /shared/archives "$run/archives"
  done
}

# Unpacks the archive on these machines, as ~/synod, and enters the own one.
unpack() {
  local address home
  for address; do
    home=$(root_of "$address")/root
    tar -C "$home" -xf /shared/dist/synod-*.tar.gz
    (cd "$home" && ln -s synod-* synod)
    share_archives "$home/synod/run" "${home%/root}/var/lib/synod"
  done
  cd ~/synod
  export PATH=$PWD/bin:$PATH
  [ -e run/archives/fits ] || synod archives >/dev/null 2>&1
}
