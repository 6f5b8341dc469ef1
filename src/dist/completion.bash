# Completes the commands of synod, their flags, and the ids of the replicas in its configuration.
_synod() {
  local word=${COMP_WORDS[COMP_CWORD]} home configuration table entry takes=
  # NAME:WORD,WORD, for each command. A word is a flag, a keyword, N for an id, or FILE.
  IFS=' ' read -ra table <<<'@COMMANDS@'
  for entry in "${table[@]}"; do
    [ "${entry%%:*}" != "${COMP_WORDS[1]}" ] || takes=${entry#*:}
  done
  COMPREPLY=()
  if [ "$COMP_CWORD" -eq 1 ]; then
    mapfile -t COMPREPLY < <(compgen -W "${table[*]%%:*} --help --version" -- "$word")
  elif [ "${COMP_WORDS[1]}" = help ]; then
    mapfile -t COMPREPLY < <(compgen -W "${table[*]%%:*} environment" -- "$word")
  elif [[ $word == -* ]]; then
    mapfile -t COMPREPLY < <(compgen -W "${takes//,/ }" -- "$word")
  elif [[ $takes == *FILE,* ]]; then
    compopt -o default
  elif [[ $takes == *N,* ]]; then
    home=$(dirname "$(dirname "$(readlink -f "$(type -P "${COMP_WORDS[0]}")")")")
    configuration=${SYNOD_CONF:-$home/conf/synod.conf}
    # Digits only, so that no text of the file is ever run.
    mapfile -t COMPREPLY < <(
      sed 's/#.*//; s|//.*||' "$configuration" 2>/dev/null |
        grep -oE '(^|[^a-z-])id *[=:] *[0-9]+' | grep -oE '[0-9]+$' |
        grep -- "^${word//[^0-9]/x}"
    )
  else
    mapfile -t COMPREPLY < <(compgen -W "${takes//,/ }" -X '-*' -- "$word")
  fi
}
complete -F _synod synod
