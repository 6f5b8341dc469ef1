#!/usr/bin/env bash
# The bytes that a write adds to the log in a backup directory: starts one replica of its own, and
# sends it SETs of three kinds of values. Needs python3 and redis-cli.
# usage: docs/scripts/backup-sizes.sh
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"

work="$(mktemp -d)"
export SYNOD_RUN="$work/run" SYNOD_CONF="$work/synod.conf"
end() {
  "$here/run-cluster.sh" stop >/dev/null 2>&1 || true
  rm -rf "$work"
}
trap end EXIT

# So many SETs of one kind, for 100,000 keys of 16 bytes, with values of 100 bytes.
writes() {
  python3 - "$@" <<'END'
import random, sys
random.seed(1)
pick = random.randrange
value = {
    "equal": lambda: b"x" * 100,
    "json": lambda: (b'{"user":%d,"state":"%s","seen":%d,"token":"%016x","items":[%d,%d]}' % (
        pick(10**7), random.choice([b"new", b"paid", b"sent"]), 1790000000 + pick(10**6),
        pick(2**64), pick(10**5), pick(10**5))).ljust(100),
    "random": lambda: random.randbytes(100),
}[sys.argv[1]]
for _ in range(int(sys.argv[2])):
    sys.stdout.buffer.write(
        b"*3\r\n$3\r\nSET\r\n$16\r\nkey:%012d\r\n$100\r\n%s\r\n" % (pick(100000), value()))
END
}

# The replica writes once a second.
log_bytes() {
  sleep 3
  cat "$work"/backups/*/log-* | wc -c
}

mkdir "$work/backups"
{
  sed '/{ id = [2-5],/d' "$here/conf/synod.conf"
  echo "backup.directory = \"$work/backups\""
} >"$SYNOD_CONF"
"$here/run-cluster.sh" start >&2

before=$(log_bytes)
report() {
  local after
  after=$(log_bytes)
  echo "$1: $(((after - before + $2 / 2) / $2)) bytes a write"
  before=$after
}
for kind in equal json random; do
  writes "$kind" 200000 | redis-cli -p 7001 --pipe >/dev/null
  report "$kind, in a pipeline" 200000
  # A request has 144 bytes.
  writes "$kind" 5000 | python3 -c '
import socket, sys
with socket.create_connection(("127.0.0.1", 7001)) as replica:
    while request := sys.stdin.buffer.read(144):
        replica.sendall(request)
        assert replica.recv(5) == b"+OK\r\n"'
  report "$kind, one at a time" 5000
done
