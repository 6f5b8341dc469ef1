# Completes the commands of synod, and the ids of the replicas in its configuration.
_synod() {
  local word=${COMP_WORDS[COMP_CWORD]} home configuration
  COMPREPLY=()
  if [ "$COMP_CWORD" -eq 1 ]; then
    mapfile -t COMPREPLY < <(compgen -W '@COMMANDS@ --help --version' -- "$word")
    return
  fi
  case ${COMP_WORDS[1]} in
    start | join | stop | restart | kill | pause | resume | logs | metrics | reload | replica)
      home=$(dirname "$(dirname "$(readlink -f "$(type -P "${COMP_WORDS[0]}")")")")
      configuration=${SYNOD_CONF:-$home/conf/synod.conf}
      # Digits only, so that no text of the file is ever run.
      mapfile -t COMPREPLY < <(
        sed 's/#.*//; s|//.*||' "$configuration" 2>/dev/null |
          grep -oE '(^|[^a-z-])id *[=:] *[0-9]+' | grep -oE '[0-9]+$' |
          grep -- "^${word//[^0-9]/x}"
      )
      ;;
    restore | recover)
      local options='--until --until-slot --cluster-id'
      [ "${COMP_WORDS[1]}" = restore ] || options='--to --from --no-backups --dry-run'
      [[ $word != -* ]] || mapfile -t COMPREPLY < <(compgen -W "--above $options" -- "$word")
      compopt -o default 2>/dev/null || true
      ;;
    backups | migrate | check | export | certificates) compopt -o default ;;
  esac
}
complete -F _synod synod
