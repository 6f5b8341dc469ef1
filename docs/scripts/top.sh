#!/usr/bin/env bash
# The live view during a failover: starts five replicas of its own, opens the console in tmux, turns
# the load on, kills the leader, and prints the screen once another replica leads.
# usage: docs/scripts/top.sh [--svg] [WIDTH HEIGHT]      (100 36; as SVG 95 30)
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
command -v tmux >/dev/null || { echo "top.sh: needs tmux (Debian: apt install tmux)" >&2; exit 2; }

format=text width=100 height=36
if [[ ${1:-} == --svg ]]; then
  format=svg width=95 height=30
  shift
fi
width="${1:-$width}" height="${2:-$height}"

work="$(mktemp -d)"
export SYNOD_RUN="$work/run" SYNOD_CONF="${SYNOD_CONF:-$here/conf/synod.conf}"
pane() { tmux -S "$work/tmux" "$@"; }
end() {
  pane kill-server 2>/dev/null || true
  "$here/run-cluster.sh" stop >/dev/null 2>&1 || true
  rm -rf "$work"
}
trap end EXIT

screen() { pane capture-pane -p; }

# Waits until a line like this stands on the screen.
see() {
  local tries
  for ((tries = 0; tries < 300; tries++)); do
    ! screen | grep -Eq "$1" || return 0
    sleep 0.1
  done
  { echo "top.sh: '$1' did not come:" && screen; } >&2
  exit 1
}

"$here/run-cluster.sh" start >&2
pane -f /dev/null new-session -d -x "$width" -y "$height" \
  "env TERM=screen LC_ALL=C.UTF-8 '$here/run-cluster.sh' console"
see 'synod>'
pane send-keys top Enter
see 'serving: leader [0-9], quorum 5 of 5'
leader="$(screen | sed -n 's/.*serving: leader \([0-9]\).*/\1/p')"
pane send-keys o
sleep 8
pane send-keys "$leader" k y
see 'serving: leader [0-9], quorum 4 of 5'
sleep 1
if [[ $format == svg ]]; then
  pane capture-pane -e -p | LC_ALL=C awk -v columns="$width" -f "$here/docs/scripts/screen.awk" \
    -v title="The leader is killed under load, and the other replicas elect a new one."
else
  screen
fi
