# For a restore: no replica runs, and an open port keeps the probes from ending the pod.
if [ -n "${HOLD:-}" ]; then
  trap exit TERM
  nc -ll -p 7001 -e true & wait
  exit
fi
export SYNOD_ID="${HOSTNAME##*-}"
grep -q "{ id = $SYNOD_ID," "$SYNOD_CONF" ||
  export SYNOD_JOIN=true SYNOD_CONF=/etc/synod/newcomer.conf
exec synod replica "$SYNOD_ID"
