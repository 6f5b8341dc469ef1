#!/bin/sh
# Sets the version of Synod in the poms, the chart, the Compose files, the README and the manual's
# commands.
# Sentences that name a release, such as those of the changelog, stay as they are.
set -eu

if [ $# -ne 1 ] || ! printf '%s\n' "$1" | grep -Eqx '[0-9]+\.[0-9]+\.[0-9]+'; then
  echo "usage: ${0##*/} MAJOR.MINOR.PATCH" >&2
  exit 2
fi
new=$1
cd "$(dirname "$0")/../.."
current=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
old=$(printf '%s' "$current" | sed 's/\./\\./g')

# In a pom, only the version that follows one of Synod's own artifacts.
script="
  /<artifactId>synod[a-z-]*<\/artifactId>/ { n; s|<version>$old<|<version>$new<|; }
  s|\(synod[-_:]\)$old|\1$new|g
  s|This is version $old|This is version $new|
  s|^version: $old\$|version: $new|
  s|^appVersion: $old\$|appVersion: $new|"

edited=$(mktemp)
trap 'rm -f "$edited"' EXIT
find pom.xml README.md docs src -name target -prune -o -name node_modules -prune -o \
  -name changelog.md -o \( -name pom.xml -o -name '*.md' -o -name '*.yaml' \) -print |
  sort | while IFS= read -r file; do
  sed "$script" "$file" >"$edited"
  if ! cmp -s "$edited" "$file"; then
    cat "$edited" >"$file"
    echo "$file"
  fi
done
