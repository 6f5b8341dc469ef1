#!/bin/sh
# Copies the manual from the top directory into a release: manual.sh DIRECTORY
#
# A release has no sources, so a link into src becomes its text, followed by the path.
set -eu

release=${1:?usage: manual.sh DIRECTORY}
cp -R docs LICENSE README.md "$release"
find docs README.md -name '*.md' -exec awk -v release="$release" '
  function write(link, path) {
    while (match(text, /\[[^][]*\]\((\.\.\/)*src\/[^)]*\)/)) {
      link = substr(text, RSTART + 1, RLENGTH - 2)
      path = link
      sub(/\].*/, "", link)
      sub(/^[^]]*\]\((\.\.\/)*/, "", path)
      text = substr(text, 1, RSTART - 1) link " (`" path "` in the sources)" substr(text, RSTART + RLENGTH)
    }
    printf "%s", text >page
    close(page)
  }
  FNR == 1 { if (page) write(); page = release "/" FILENAME; text = "" }
  { text = text $0 "\n" }
  END { write() }
' {} +
