#!/usr/bin/env bash
# Runs a script on a copy of this machine, in new namespaces for network, mounts, host name and
# processes: run.sh CHECKOUT SHARED SCRIPT. The script is in SHARED.
set -euo pipefail

# Mounts a copy of the root $1 at $2/root. Changes stay in memory.
copy_root() {
  mount -t tmpfs tmpfs "$2"
  mkdir "$2"/{changes,work,root}
  mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/changes,workdir=$2/work" "$2/root"
  mount --rbind /dev "$2/root/dev"
  local place
  for place in run tmp root var/backups; do mount -t tmpfs -o mode=755 tmpfs "$2/root/$place"; done
  chmod 1777 "$2/root/tmp"
  mkdir "$2/root"/{shared,checkout,original}
  mount --bind "$shared" "$2/root/shared"
  mount --bind -o ro "$checkout" "$2/root/checkout"
  mount --bind -o ro "$1" "$2/root/original"
  mkdir -p "$2/root$JAVA_HOME"
  mount --bind -o ro "$JAVA_HOME" "$2/root$JAVA_HOME"
  ln -sfn "$JAVA_HOME/bin/java" "$2/root/usr/bin/java"
}

if [ $# = 3 ]; then
  checkout=$1 shared=$2
  own=$(mktemp -d -p "$shared")
  copy_root / "$own"
  mount -t proc proc "$own/root/proc"
  exec env -i HOME=/root LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin JAVA_HOME="$JAVA_HOME" \
    "$(command -v chroot)" "$own/root" bash "/checkout${0#"$checkout"}" "$3"
fi

checkout=/checkout shared=/shared rig=${0%/*}
source "$rig/machines.sh"
source "$rig/typing.sh"
# One machine plays all: small heaps, no optimizing compiler, and no verification of classes.
export SYNOD_START_TIMEOUT=300 SYNOD_JAVA_OPTS=-Xmx256m
export JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:-PrintWarnings -Xverify:none'
cd
source "/shared/$1"
