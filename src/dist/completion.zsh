#compdef synod
# Completes the commands of synod, and the ids of the replicas in its configuration.
local -a subcommands ids flags
local configuration
if (( CURRENT == 2 )); then
  subcommands=(
@COMMANDS@
  )
  _describe command subcommands
  return
fi
case $words[2] in
  start|join|stop|restart|kill|pause|resume|logs|metrics|reload|replica)
    configuration=${SYNOD_CONF:-${$(whence -p $words[1]):A:h:h}/conf/synod.conf}
    # Digits only, so that no text of the file is ever run.
    ids=(${(f)"$(sed 's/#.*//; s|//.*||' $configuration 2>/dev/null |
      grep -oE '(^|[^a-z-])id *[=:] *[0-9]+' | grep -oE '[0-9]+$')"})
    compadd -a ids
    ;;
  restore|recover)
    flags=(--above --until --until-slot --cluster-id)
    [[ $words[2] == restore ]] || flags=(--above --to --from --no-backups --dry-run)
    if [[ $words[CURRENT] == -* ]]; then compadd -a flags; else _files; fi
    ;;
  backups|migrate|check|export|certificates) _files ;;
esac
