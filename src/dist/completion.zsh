#compdef synod
# Completes the commands of synod, their flags, and the ids of the replicas in its configuration.
local -a table subcommands ids flags keywords
local configuration entry takes tab=$'\t'
# NAME:WORD,WORD, a tab, and a description. A word is a flag, a keyword, N for an id, or FILE.
table=(
@COMMANDS@
)
for entry in $table; do
  subcommands+=("${entry%%:*}:${entry#*$tab}")
  [[ ${entry%%:*} != "$words[2]" ]] || takes=${${entry#*:}%%$tab*}
done
if (( CURRENT == 2 )); then
  _describe command subcommands
elif [[ $words[2] == help ]]; then
  subcommands+=(environment)
  _describe command subcommands
elif [[ $words[CURRENT] == -* ]]; then
  flags=(${(M)${(s:,:)takes}:#-*})
  compadd -a flags
elif [[ $takes == *FILE,* ]]; then
  _files
elif [[ $takes == *N,* ]]; then
  configuration=${SYNOD_CONF:-${$(whence -p $words[1]):A:h:h}/conf/synod.conf}
  # Digits only, so that no text of the file is ever run.
  ids=(${(f)"$(sed 's/#.*//; s|//.*||' $configuration 2>/dev/null |
    grep -oE '(^|[^a-z-])id *[=:] *[0-9]+' | grep -oE '[0-9]+$')"})
  compadd -a ids
else
  keywords=(${${(s:,:)takes}:#-*})
  compadd -a keywords
fi
