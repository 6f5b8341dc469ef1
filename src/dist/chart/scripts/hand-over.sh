# A leader hands over before it stops, so that no client waits for an election. Pods restart in
# the order of their numbers, so the first other voter is the most likely to stay.
[ -z "${HOLD:-}" ] || exit 0
successor=$(timeout 10 synod exec members | awk -v self="${HOSTNAME##*-}" '
  $1 == self && $3 == "*" { leads = 1 }
  $2 == "voter" && $3 == "yes" && !first { first = $1 }
  END { if (leads) print first }')
[ -z "$successor" ] || timeout 10 synod exec "lead $successor"
