# Types commands of the pages, and checks what they print. Variables before a call:
#   at=ADDRESS        the machine, if it is not the own one
#   with='N=1,ID=7'   what a reader puts in the place of these words
#   folder=synod      the directory on another machine, and of `background`
at='' with='' folder=.
declare -A job
said=/tmp/said
exec 9>&1
: >$said

report() {
  if [ "$1" != 0 ]; then
    cat $said
    echo "FAILED with exit code $1"
    tail -n 15 /tmp/*.out /run/machines/*/root/tmp/*.out 2>/dev/null
  fi >&9
}
trap 'report $?' EXIT

# Shows a command, and prints it as the reader types it.
fill() {
  printf '[%s s] %s$ %s\n' $SECONDS "$at" "$1" >&9
  local pair pairs edits=(-e '')
  IFS=, read -ra pairs <<<"$with"
  for pair in "${pairs[@]}"; do
    edits+=(-e "s#\(^\|[^[:alnum:]_]\)${pair%%=*}\($\|[^[:alnum:]_]\)#\1${pair#*=}\2#g")
  done
  sed "${edits[@]}" <<<"$1"
}

forget() { cat $said >&9 && : >$said; }

# Each command has to succeed. On the own machine, variables and the directory last.
typed() {
  local line
  for line; do
    forget
    line=$(fill "$line")
    if [ "${at:-$own}" = "$own" ]; then eval "$line"; else ssh "$at" "cd $folder; $line"; fi >>$said 2>&1
  done
}

# refused CODE COMMAND
refused() {
  local code=0
  forget
  bash -c "$(fill "$2")" >>$said 2>&1 || code=$?
  same "$1" $code
}

# For a search in a continuous backup, which gets a write a moment after its client has the reply.
repeated() {
  forget
  await bash -c "$(fill "$1")" >>$said 2>&1
}

# Runs a replica in the foreground of another terminal, until `interrupt ADDRESS`.
background() {
  ssh "$at" "cd $folder; echo \$\$ >/tmp/replica.pid; exec env $(fill "$1")" >"/tmp/$at.out" 2>&1 &
  job[$at]=$!
}

interrupt() {
  local address
  for address; do
    ssh "$address" 'kill $(cat /tmp/replica.pid)'
    wait "${job[$address]}" || same 143 $?
  done
}

# Types lines into a program that reads them: into PROGRAM LINE...
into() {
  local line program=$1
  shift
  forget
  for line; do fill "$line"; done | sed 's/^synod> //' | $program >>$said 2>&1
}

same() { [ "$1" = "$2" ] || { echo "expected '$1', found '$2'" >&9 && exit 1; }; }

# The last command has printed this.
says() { grep -qF -- "$1" $said || { echo "expected '$1'" >&9 && exit 1; }; }

await() {
  local end=$((SECONDS + 300))
  until "$@"; do
    [ $SECONDS -lt $end ] || { echo "waited in vain for: $*" >&9 && exit 1; }
    sleep 0.5
  done
}

answers() { [[ $(ssh "$1" "redis-cli -h $1 -p ${port:-7001} SYNOD READY $2" 2>&1) == *$3* ]]; }

# Waits until the replicas at these addresses vote.
vote() {
  local address
  for address; do await answers "$address" VOTER OK; done
}

# The id that a restore has just printed.
cluster_id() { sed -n 's/^cluster-id \([0-9a-f]*\).*/\1/p' $said; }

# Whether the node exporter at this address has such a line.
scrape() {
  (exec 3<>"/dev/tcp/$1/9100" && printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3 && cat <&3) 2>/dev/null |
    grep -x "$2" >/dev/null
}

has_snapshot() { compgen -G "$1/*/snapshot-*Z" >/dev/null; }
