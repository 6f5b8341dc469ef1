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
    _synod_offer < <(compgen -W "${table[*]%%:*} --help --version" -- "$word")
  elif [ "${COMP_WORDS[1]}" = help ]; then
    _synod_offer < <(compgen -W "${table[*]%%:*} environment" -- "$word")
  elif [[ $word == -* ]]; then
    _synod_offer < <(compgen -W "${takes//,/ }" -- "$word")
  elif [[ $takes == *FILE,* ]]; then
    compopt -o default 2>/dev/null || _synod_offer < <(compgen -f -- "$word")
  elif [[ $takes == *N,* ]]; then
    home=$(dirname "$(dirname "$(readlink -f "$(type -P "${COMP_WORDS[0]}")")")")
    configuration=${SYNOD_CONF:-$home/conf/synod.conf}
    # Digits only, so that no text of the file is ever run.
    _synod_offer < <(
      sed 's/#.*//; s|//.*||' "$configuration" 2>/dev/null |
        grep -oE '(^|[^a-z-])id *[=:] *[0-9]+' | grep -oE '[0-9]+$' |
        grep -- "^${word//[^0-9]/x}"
    )
  else
    _synod_offer < <(compgen -W "${takes//,/ }" -X '-*' -- "$word")
  fi
}

# Offers each line of the input. The bash of macOS has no mapfile.
_synod_offer() {
  local line
  while IFS= read -r line; do
    COMPREPLY+=("$line")
  done
}
complete -F _synod synod
